/**
 * Runs many command lines of a built package in one process, which is far faster than one process each. Plain
 * JavaScript, because it runs on Node 20. Usage: run-commands.js CLI COMMANDS.json RESULTS.json
 */
import {readFileSync, writeFileSync} from 'node:fs';
import process from 'node:process';
import {pathToFileURL} from 'node:url';

const [cli, commandsFile, resultsFile] = process.argv.slice(2);
const results = [];
let output = '';

// Ages in the demo are relative to the clock.
Date.now = () => Date.UTC(2026, 11, 1);

const capture = text => {
	output += String(text);
	return true;
};

for (const stream of [process.stdout, process.stderr]) {
	stream.setMaxListeners(0);
	stream.write = capture;
}

for (const argv of JSON.parse(readFileSync(commandsFile, 'utf8'))) {
	process.argv = [process.execPath, cli, ...argv];
	output = '';
	// The query makes Node evaluate the entry point again.
	await import(`${pathToFileURL(cli).href}?run=${results.length}`);
	results.push({argv, code: process.exitCode, output});
}

writeFileSync(resultsFile, JSON.stringify(results));
process.exitCode = 0;
