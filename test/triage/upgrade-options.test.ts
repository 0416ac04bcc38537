import {describe, expect, it} from 'vitest';
import {parseOptionRequest} from '../../source/actions/arguments.ts';
import type {Release} from '../../source/helm/types.ts';
import {triage} from '../../source/triage/evaluate.ts';
import {offerUpgrade, offerValueRestore} from '../../source/triage/options/upgrade-options.ts';
import {offerValueEdit} from '../../source/triage/options/value-edits.ts';
import type {Facts} from '../../source/triage/types.ts';
import {workload} from '../support/builders/manifests.ts';
import {wording} from '../support/wording.ts';
import {collectFacts, run, waiting, type Situation} from './causes/situation.ts';

type Values = Release['config'];

async function collect(situation: Partial<Situation>): Promise<Facts> {
	const revisions = (situation.revisions ?? [{}]).map(input => ({...input, template: '{{ toYaml .Values }}'}));
	const facts = await collectFacts({live: [], ...situation, revisions});
	return {...facts, target: {context: null, namespace: 'shop', flags: []}, connectionFlags: []};
}

const command = (flags: string): string => `helm-triage upgrade web ${flags} --namespace=shop`;

describe('restoring a value', () => {
	it.each<[string, Values, Values, string | null]>([
		['size', {size: '1Gi'}, {size: '2Gi'}, "--set='size=1Gi'"],
		['tag', {tag: '12'}, {tag: '13'}, "--set-string='tag=12'"],
		['pool', {}, {pool: 'gpu'}, '--unset=pool'],
		['a.b', {'a.b': 'x,$y'}, {'a.b': 'z'}, String.raw`--set='a\.b=x\,$y'`],
		['args', {args: ['a']}, {args: ['b', 'c']}, "--unset=args --set='args[0]=a'"],
		['password', {password: 'abc'}, {}, '--values-from=1'],
		['password', {password: 'abc'}, {password: 'def'}, null],
		['url', {url: 'postgres://app:s3cr3tvalue@db/app'}, {url: 'none'}, null],
		['motd', {motd: 'a\nb'}, {motd: 'c'}, null],
		['ratio', {ratio: 0.5}, {ratio: 1}, null],
	])('%s from %j over %j uses %s', async (key, before, after, flags) => {
		const facts = await collect({revisions: [{config: before}, {config: after}]});
		const option = offerValueRestore(facts, [[key]], facts.history.revisions[1]!.record.decoded!.release!);
		expect(option?.command).toBe(flags === null ? undefined : command(flags));
	});

	it('is offered beside the rollback, as a command that the UI can plan', async () => {
		const facts = await collect({
			before: [workload({tag: 'v1'})],
			live: run(workload({tag: 'typo'}), waiting('ImagePullBackOff')),
			revisions: [{config: {tag: 'v1', team: 'a'}}, {config: {tag: 'typo', team: 'b'}}],
		});
		const [rollback, upgrade] = triage(facts).findings[0]!.options;
		expect(rollback?.id).toBe('rollback');
		expect(upgrade?.command).toBe(command("--set='tag=v1'"));
		expect(parseOptionRequest(upgrade!.request!)?.kind).toBe('upgrade');
	});
});

it('asks for the chart of a release with subcharts', async () => {
	const manifest =
		'---\n# Source: web/charts/db/templates/a.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: db}\n';
	expect(offerUpgrade(await collect({revisions: [{manifest}]}), {effect: ''})).toMatchObject({
		command: null,
		needs: [wording(), {kind: 'run', command: command('--chart=CHART')}],
	});
});

it.each([
	['cache', '--history-max=5'],
	['repositories', '--history-max=5 --download-chart'],
] as const)('offers a command if Helm has the complete chart in its %s', async (chartLocation, flags) => {
	const facts = await collect({revisions: [{manifest: '---\n# Source: web/charts/db/templates/a.yaml\n'}]});
	const values = {ignored: [], notChecked: [], trials: new Map(), fieldsByKey: new Map(), chartLocation};
	expect(offerUpgrade({...facts, values}, {effect: '', historyMax: 5}).command).toBe(command(flags));
});

it('edits a value only if it can be told apart from the others', async () => {
	const facts = await collect({revisions: [{chartValues: {api: {memory: '1Gi'}, worker: {memory: '1Gi'}}}]});
	const edit = {key: /memory$/v, from: '1Gi', to: '2Gi'};
	expect(offerValueEdit(facts, 'web-worker', edit)?.command).toBe(command("--set='worker.memory=2Gi'"));
	expect(offerValueEdit(facts, 'web', edit)).toBeNull();
});
