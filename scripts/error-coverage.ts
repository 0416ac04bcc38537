/**
 * Lists the errors in Helm's action, kube and storage packages, and checks what explain makes of each.
 * Usage: node scripts/error-coverage.ts HELM_SOURCE_DIRECTORY...
 */
import {globSync, readFileSync} from 'node:fs';
import process from 'node:process';
import {listExplanations} from '../test/explain/explanations.ts';

/** These commands never touch a release. */
const chartToolFilePattern = /\/(?:lint|package|pull|show)\.go$|_test\.go$/v;

/** Errors that only a program using Helm's SDK can cause, and fragments that Helm always joins to another message. */
const unreachablePattern =
	/^no (?:chart|release) provided|%T|invalid chart apiVersion|InterfaceResources|wait strategy not set|three-way merge for unstructured|missing registry client|not a pod|invalid key|unknown label|^(?:missing )?key %q|^\W*$/v;

const errorCallPattern =
	/(?<call>errors\.(?:New|Errorf|Wrapf?)|fmt\.Errorf)\(\s*(?:[\w.\(\)]+,\s*)?"(?<format>(?:[^"\\]|\\.)*)"(?<rest>[^\n]*)/gv;

function listFormats(directory: string): readonly string[] {
	return globSync(`${directory}/pkg/{action,kube,storage,storage/driver}/*.go`)
		.filter(file => !chartToolFilePattern.test(file))
		.flatMap(file => readFileSync(file, 'utf8').matchAll(errorCallPattern).toArray())
		.map(({groups}) => {
			const format = groups!['format']!.replaceAll(String.raw`\"`, '"');
			if (groups!['call']!.includes('Wrap')) {
				return `${format}: %w`;
			}

			return /\berr(?:\.Error\(\))?\)+$/v.test(groups!['rest']!) ? format.replace(/%[sv]$/v, '%w') : format;
		});
}

const knownError =
	'secrets is forbidden: User "ci" cannot list resource "secrets" in API group "" in the namespace "shop"';

const render = (format: string): string =>
	`Error: UPGRADE FAILED: ${format}`
		.replace('%s/%s/%s', 'Deployment/shop/web')
		.replace('job %s failed: %s', 'job web failed: BackoffLimitExceeded')
		.replace('First is: %s', 'First is: %w')
		.replace('original object %s', 'original object Secret')
		.replaceAll('%w', knownError)
		.replaceAll('%q', '"web"')
		.replaceAll('%d', '2')
		.replaceAll(/%\+?[sv]/gv, 'web');

function classify(format: string): string {
	if (unreachablePattern.test(format.replace('%w', ''))) {
		return 'not reachable from the CLI';
	}

	const codes = listExplanations(render(format)).filter(code => code !== 'not-recognized');
	return `${format.includes('%w') ? 'wraps another error' : 'stands alone'}, ${codes.length > 0 ? 'explained' : 'not explained'}`;
}

const directories = process.argv.slice(2);
const formats = new Set(directories.flatMap(directory => listFormats(directory)));
if (formats.size === 0) {
	process.stderr.write(
		'No Helm sources found. Pass the directories that `go mod download -json helm.sh/helm/v4@VERSION` prints.\n',
	);
	process.exitCode = 2;
}

for (const [outcome, members] of Map.groupBy(formats, format => classify(format))) {
	process.stdout.write(`${members.length} ${outcome}\n`);
	if (!outcome.endsWith(', explained')) {
		process.stdout.write(members.map(format => `  ${format}\n`).join(''));
	}
}
