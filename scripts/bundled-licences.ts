import {readdir, readFile} from 'node:fs/promises';
import path from 'node:path';
import type {Metafile} from 'esbuild';

const getPackageName = (input: string): string | undefined => {
	const modulePath = input.split('node_modules/').at(-1)!;
	if (modulePath === input) {
		return undefined;
	}

	const [scopeOrName, name] = modulePath.split('/');
	return scopeOrName!.startsWith('@') ? `${scopeOrName}/${name}` : scopeOrName;
};

const getPackageDirectory = (input: string, name: string): string =>
	`${input.slice(0, input.lastIndexOf('node_modules/'))}node_modules/${name}`;

const readLicense = async (folder: string): Promise<string> => {
	const names = await readdir(folder);
	const file = names.find(name => /^(?:licen[cs]e|copying)/iv.test(name));
	return file === undefined
		? 'This package does not include a license file.'
		: readFile(path.join(folder, file), 'utf8');
};

/**
 * Collects the license texts of all bundled packages, which must be distributed with the code. Throws if a package
 * declares no license.
 */
export const collectBundledLicenses = async (metafile: Metafile): Promise<string> => {
	const folders = new Map<string, string>();
	for (const input of Object.keys(metafile.inputs)) {
		const name = getPackageName(input);
		if (name !== undefined) {
			folders.set(name, getPackageDirectory(input, name));
		}
	}

	const sorted = [...folders].toSorted(([a], [b]) => (a < b ? -1 : 1));
	const texts = await Promise.all(
		sorted.map(async ([name, folder]) => {
			const text = await readFile(path.join(folder, 'package.json'), 'utf8');
			const {version, license} = JSON.parse(text) as {version: string; license?: string};
			if (license === undefined) {
				throw new Error(`${name} ${version} does not declare a license.`);
			}

			const licenseText = await readLicense(folder);
			return `${name} ${version} (${license})\n\n${licenseText.trim()}\n`;
		}),
	);
	return texts.join(`\n${'-'.repeat(80)}\n\n`);
};
