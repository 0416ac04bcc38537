import {describe, expect, it} from 'vitest';
import {runCli} from '../../cli/host.ts';
import {checkStoredManifest} from '../../../source/actions/upgrade/preflight.ts';
import {compareDocuments, pairDocuments, resolveDocumentAddresses} from '../../../source/diff/documents.ts';
import {parsePositionals} from '../../../source/actions/arguments.ts';
import {readManifestDocuments} from '../../../source/manifest/objects.ts';
import {shiftChartClock} from '../../../source/values/chart.ts';
import {upgrade} from '../../../source/actions/upgrade/action.ts';
import {wording} from '../../support/wording.ts';

const {signal} = new AbortController();

const compare = async (before: string, after: string) => {
	const read = async (spec: string) =>
		resolveDocumentAddresses(
			{
				manifest: await readManifestDocuments(
					`{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: ${spec}}`,
					signal,
				),
				hooks: [],
				namespace: 'shop',
			},
			[],
		);
	return pairDocuments(await read(before), await read(after)).map(pair => compareDocuments(pair));
};

describe('upgrade', () => {
	it.each([
		['--install', wording('--install requires --chart')],
		['--version 1.0.0', wording('--version requires --chart')],
		['--chart a/b --version ^1.0', wording()],
		['--reset-values --unset a', wording()],
		['--download-chart --chart a', wording()],
		['--values-from last', wording()],
		['--on-failure uninstall', wording()],
	])('rejects %s', async (flags, message) => {
		const {code, stderr} = await runCli(['upgrade', 'shop/catalog', '--demo', '--dry-run', ...flags.split(' ')]);
		expect(stderr).toEqual(message);
		expect(code).toBe(2);
	});

	it.each([
		['shop/cart', 'not-upgradable'],
		['monitoring/prometheus', 'owned-elsewhere'],
	])('blocks %s with %s', async (release, blocker) => {
		const {code, stdout} = await runCli(['upgrade', release, '--demo', '--dry-run']);
		expect(stdout).toContain(blocker);
		expect(code).toBe(3);
	});

	it('parses the answer to its prompt', () => {
		expect(parsePositionals(upgrade, ['a=b-', 'c.d-', '@6'])).toMatchObject({
			value: {set: ['a=b-'], unset: ['c.d'], valuesFrom: 6, edit: false},
		});
		expect(parsePositionals(upgrade, ['--set=a=b']).ok).toBe(false);
	});

	it('names a field that the stored chart does not render, but not a null default or a checksum', async () => {
		expect(checkStoredManifest(await compare('{limits: null}', '{}'), [])).toEqual([]);
		expect(
			checkStoredManifest(await compare('{annotations: {checksum/a: b}}', '{annotations: {checksum/a: c}}'), []),
		).toEqual([]);
		expect(checkStoredManifest(await compare('{injected: 1}', '{}'), [])[0]!.message).toContain('spec.injected');
	});

	it('shifts only calls of the now function', () => {
		const others = 'now {{ .now }} {{ $now }} {{ "now" }} {{ known }}';
		expect(atob(shiftChartClock({'templates/a': btoa(`${others}{{now}}`)})['templates/a']!)).toBe(
			`${others}{{(now | dateModify "9601h1m1s")}}`,
		);
	});
});
