/** The packages whose code is in the bundle, with their license texts and their bill of materials. */
import {readdir, readFile} from 'node:fs/promises';
import path from 'node:path';
import type {Metafile} from 'esbuild';
import lockFile from '../package-lock.json' with {type: 'json'};

export type LockedPackage = {
	readonly name: string;
	readonly version: string;
	readonly license: string;
	readonly integrity: string;
};

type BundledPackage = LockedPackage & {readonly folder: string};

type Component = Readonly<Record<string, unknown>> & {readonly 'bom-ref': string};

export type BillOfMaterials = Readonly<Record<string, unknown>> & {readonly components: readonly Component[]};

/** `location` is a key of the lock file, such as `node_modules/ink`. */
export function getLockedPackage(location: string): LockedPackage {
	const packages: Readonly<Record<string, Partial<LockedPackage & {readonly link: boolean}>>> = lockFile.packages;
	const {name = location.split('node_modules/').at(-1)!, version, license, integrity} = packages[location] ?? {};
	if (version === undefined || license === undefined || integrity === undefined) {
		throw new Error(`package-lock.json has no version, license and integrity for ${location}.`);
	}

	return {name, version, license, integrity};
}

/** Leaves out packages that were read but contributed no code. */
export function listBundledPackages({outputs}: Metafile): readonly BundledPackage[] {
	const folders = Object.values(outputs)
		.flatMap(({inputs}) => Object.entries(inputs))
		.filter(([, {bytesInOutput}]) => bytesInOutput > 0)
		.flatMap(([input]) => /^.*node_modules\/(?:@[^\/]+\/)?[^\/]+/v.exec(input) ?? []);
	return Array.from(new Set(folders), folder => ({
		...getLockedPackage(folder.slice(folder.indexOf('node_modules/'))),
		folder,
	})).toSorted((a, b) => (a.folder < b.folder ? -1 : 1));
}

async function readLicense({name, version, license, folder}: BundledPackage): Promise<string> {
	const files = await readdir(folder);
	const file = files.find(candidate => /^(?:licen[cs]e|copying)/iv.test(candidate));
	const text =
		file === undefined
			? 'This package does not include a license file.'
			: await readFile(path.join(folder, file), 'utf8');
	return `${name} ${version} (${license})\n\n${text.trim()}\n`;
}

/** The license texts must be distributed with the code. */
export async function collectLicenses(packages: readonly BundledPackage[]): Promise<string> {
	const texts = await Promise.all(packages.map(async item => readLicense(item)));
	return texts.join(`\n${'-'.repeat(80)}\n\n`);
}

export function toComponent({name, version, license, integrity}: LockedPackage, type = 'library'): Component {
	const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
	const content = Buffer.from(integrity.replace('sha512-', ''), 'base64').toString('hex');
	return {
		type,
		'bom-ref': purl,
		name,
		version,
		purl,
		licenses: [{expression: license}],
		hashes: [{alg: 'SHA-512', content}],
	};
}

/** A CycloneDX document. It has no time or serial number, so that the same commit gives the same file. */
export function createBillOfMaterials(packages: readonly LockedPackage[]): BillOfMaterials {
	const {name, version, license} = lockFile.packages[''];
	const components = new Map(packages.map(item => [`${item.name}@${item.version}`, toComponent(item)]));
	return {
		bomFormat: 'CycloneDX',
		specVersion: '1.6',
		version: 1,
		metadata: {component: {type: 'application', name, version, licenses: [{expression: license}]}},
		components: [...components.values()],
	};
}
