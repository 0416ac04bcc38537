/**
 * `npm run bench values [FOLDER [SEED]]` measures the accuracy and cost of the values check on every chart directory
 * in FOLDER, by default two of the test charts. Each release is a Helm 4 client dry run, so it lacks subcharts as a record does.
 *
 * Valid values are the chart's `ci/*.yaml` files. A mistake is a default that has an effect when changed, supplied
 * under a wrong key that has none. Renders of the complete chart establish both. The check runs without its
 * time limit, so that accuracy does not depend on the machine.
 */
import {globSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import fc from 'fast-check';
import {templateChart} from '../source/helm/render.ts';
import type {Release, TemplateRequest} from '../source/helm/types.ts';
import {createRedactor} from '../source/redact/redactor.ts';
import {parseReleaseJson} from '../source/release/record/decode-payload.ts';
import {lookupField} from '../source/shared/field-path.ts';
import {isJsonEqual, type Mapping} from '../source/shared/json.ts';
import {checkValues} from '../source/values/collect.ts';
import {perturb} from '../source/values/experiment.ts';
import {formatField, joinManifests, listChangedFields} from '../source/values/fields.ts';
import type {IgnoredValue} from '../source/values/ignored.ts';
import {findValueMistakes} from '../source/values/mistakes.ts';
import {formatValuePath, listLeaves, replaceValue, type ValuePath} from '../source/values/paths.ts';
import {ensureTools} from '../test/cluster/harness/tools.ts';
import {chart as getTestChart} from '../test/cluster/harness/trial.ts';

const [folder, seed = '1'] = process.argv.slice(2);
const mistakesPerChart = 8;
const maxAttempts = 80;
const {signal} = new AbortController();
const print = (line: string): void => {
	process.stdout.write(`${line}\n`);
};

const programs = await ensureTools(print, ['helm4']);
const helm = programs.helm4;

/** Returns null if the chart rejects the values. */
async function install(chart: string, files: readonly string[], values: Mapping = {}): Promise<Release | null> {
	const flags = [...files, '-'].map(file => `--values=${file}`);
	const {failed, stdout} = await execa(
		helm,
		['install', 'web', chart, '--dry-run=client', '--output=json', ...flags],
		{input: JSON.stringify(values), reject: false},
	);
	return failed ? null : parseReleaseJson(stdout);
}

type Measurement = {
	readonly ignored: readonly IgnoredValue[];
	readonly warnings: readonly string[];
	readonly renders: number;
	readonly milliseconds: number;
};

async function measure(release: Release): Promise<Measurement> {
	let renders = 0;
	const template = async (request: TemplateRequest, renderSignal: AbortSignal): ReturnType<typeof templateChart> => {
		renders++;
		return templateChart({helm, environment: process.env}, request, renderSignal);
	};

	const start = performance.now();
	const subject = {release, previous: null, defaults: release.chartValues};
	const {ignored} = await checkValues(
		{helm: {template}, redactor: createRedactor(new Uint8Array(32))},
		subject,
		signal,
	);
	const warnings = findValueMistakes(subject).map(({message}) => message);
	return {ignored, warnings, renders, milliseconds: Math.round(performance.now() - start)};
}

/** Swapped letters, a missing first level, the wrong case and an extra level. */
const mutations: ReadonlyArray<(key: ValuePath) => ValuePath> = [
	key => key.with(key.length - 1, String(key.at(-1)).replace(/(?<=.)(?<a>.)(?<b>.)/v, '$<b>$<a>')),
	key => (key.length > 1 ? key.slice(1) : ['app', ...key]),
	key =>
		key.with(
			Math.floor(key.length / 2),
			String(key[Math.floor(key.length / 2)]).replace(/./v, letter => letter.toUpperCase()),
		),
	key => key.toSpliced(1, 0, 'spec'),
];

type Planted = Measurement & {readonly isFound: boolean; readonly isCorrected: boolean};

async function plantMistakes(chart: string, files: readonly string[], baseline: Release): Promise<readonly Planted[]> {
	const compare = (other: Release | null): readonly string[] =>
		listChangedFields(joinManifests(baseline), joinManifests(other), baseline.namespace)
			.filter(({change, path: field}) => change !== 'added' || field.length > 0)
			.map(field => formatField(field));
	const noise = new Set(compare((await install(chart, files, {unknownKey: 1})) ?? (await install(chart, files))));
	const hasEffect = (other: Release): boolean => compare(other).some(field => !noise.has(field));
	// Some charts nest all defaults under one private key.
	const leaves = listLeaves(baseline.chartValues, false)
		.map(({path: key, value}) => ({path: String(key[0]).startsWith('_') ? key.slice(1) : key, value}))
		.filter(({value}) => typeof value !== 'object');
	const [shuffled] = fc.sample(fc.shuffledSubarray(leaves, {minLength: leaves.length}), {
		seed: Number(seed),
		numRuns: 1,
	});
	const planted: Planted[] = [];
	for (const {path: key, value} of shuffled!.slice(0, maxAttempts)) {
		const wrong = mutations[planted.length % mutations.length]!(key);
		if (planted.length === mistakesPerChart || lookupField(baseline.chartValues, wrong) !== null) {
			continue;
		}

		const supply = async (target: ValuePath): Promise<Release | null> =>
			install(chart, files, replaceValue({}, target, perturb(value)) as Mapping);
		const right = await supply(key);
		const release = right !== null && hasEffect(right) ? await supply(wrong) : null;
		if (release !== null && !hasEffect(release)) {
			const result = await measure(release);
			const found = result.ignored.find(item => isJsonEqual(item.path, wrong));
			planted.push({
				...result,
				isFound: found !== undefined,
				isCorrected: isJsonEqual(found?.intended?.path ?? null, key),
			});
			if (found === undefined) {
				print(`  missed ${formatValuePath(wrong)} for ${formatValuePath(key)}`);
			}
		}
	}

	return planted;
}

const median = (numbers: readonly number[]): number =>
	numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? 0;

const formatCost = (results: readonly Measurement[]): string =>
	`median ${median(results.map(({renders}) => renders))} renders, ${median(results.map(({milliseconds}) => milliseconds))} ms`;

const summarize = (planted: readonly Planted[], valid: readonly Measurement[]): string =>
	`found ${planted.filter(({isFound}) => isFound).length} of ${planted.length}, ` +
	`${planted.filter(({isCorrected}) => isCorrected).length} with the intended key (${formatCost(planted)}); ` +
	`${valid.length} CI files: ${valid.flatMap(({warnings}) => warnings).length} warnings, ` +
	`${valid.flatMap(({ignored}) => ignored).length} ignored values (${formatCost(valid)})`;

const list = (...pattern: string[]): readonly string[] => globSync(path.join(...pattern)).toSorted();

const charts = folder === undefined ? ['fixable', 'family'].map(name => getTestChart(name)) : list(folder, '*');
const allPlanted: Planted[] = [];
const allValid: Measurement[] = [];
for (const chart of charts) {
	print(path.basename(chart));
	const files = list(chart, 'ci', '*.yaml');
	const valid: Measurement[] = [];
	for (const file of files) {
		const release = await install(chart, [file]);
		const results = release === null ? [] : [await measure(release)];
		const notes = results.flatMap(({ignored, warnings}) => [
			...ignored.map(item => `${formatValuePath(item.path)} (${item.confidence})`),
			...warnings,
		]);
		valid.push(...results);
		if (release === null || notes.length > 0) {
			print(`  ${path.basename(file)}: ${release === null ? 'does not render' : notes.join(', ')}`);
		}
	}

	const required = (await install(chart, [])) === null ? files.slice(0, 1) : [];
	const start = performance.now();
	const baseline = await install(chart, required);
	const renderMs = Math.round(performance.now() - start);
	const planted = baseline === null ? [] : await plantMistakes(chart, required, baseline);
	print(baseline === null ? '  does not render' : `  ${summarize(planted, valid)}; Helm's own render ${renderMs} ms`);
	allPlanted.push(...planted);
	allValid.push(...valid);
}

print(`Total: ${summarize(allPlanted, allValid)}`);
