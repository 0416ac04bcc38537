/** Bundles `source/` into `distribution/`, split into chunks so that a command loads only what it needs. */
import {globSync} from 'node:fs';
import {cp, rm, writeFile} from 'node:fs/promises';
import {build} from 'esbuild';
import {bundleOptions} from './bundle-options.ts';
import {collectLicenses, createBillOfMaterials, listBundledPackages} from './bundled-packages.ts';
import {requireEveryHook} from './patches.ts';
import {linkQuickBundle, quickBundles} from './quick-bundle.ts';

await rm('distribution', {recursive: true, force: true});

const {metafile} = await build({
	...bundleOptions,
	entryPoints: globSync('source/{cli,worker}.ts'),
	outdir: 'distribution',
	chunkNames: 'chunks/[name]-[hash]',
	plugins: [linkQuickBundle, ...bundleOptions.plugins].map(plugin => requireEveryHook(plugin)),
	metafile: true,
});
for (const quick of await Promise.all(quickBundles.map(async options => build(options)))) {
	Object.assign(metafile.outputs, quick.metafile.outputs);
}

const packages = listBundledPackages(metafile);
await writeFile('distribution/licences.txt', await collectLicenses(packages));
await writeFile('distribution/sbom.cdx.json', JSON.stringify(createBillOfMaterials(packages), null, '\t'));
await cp('fixtures/demo/recording', 'distribution/demo', {recursive: true});

// Tests read the module graph to check what each command loads. It is not packaged.
await writeFile('distribution/graph.json', JSON.stringify(metafile));
