import {describe, expect, it} from 'vitest';
import type {ActionRequest} from '../../source/actions/action.ts';
import {parseOptionRequest} from '../../source/actions/arguments.ts';
import {describeInvocation} from '../../source/actions/invocation.ts';
import type {Plan} from '../../source/actions/plan/types.ts';
import {getAction} from '../../source/actions/registry.ts';
import {listRequestArguments} from '../../source/actions/request-arguments.ts';
import {listValueChanges} from '../../source/actions/upgrade/values.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {Mapping} from '../../source/shared/json.ts';

const parse = (command: string, words: readonly string[]) =>
	parseOptionRequest({action: 'repeat', command, arguments: words})!;

function describeRequest(request: ActionRequest, values: Mapping = {}) {
	const redactor = createRedactor(new TextEncoder().encode('tests'));
	const plan = {to: 4, values: listValueChanges({}, values, redactor)} as Plan;
	return describeInvocation(request, listRequestArguments(getAction(request.kind), request, plan), plan, redactor);
}

describe('the command in the journal', () => {
	it.each([
		'rollback 4 --recreate=service/a --recreate=service/b --keep-pods --suspend --timeout=90s --no-hooks=false',
		'upgrade --set=tag=2 --unset=a --values-from=3 --adopt=secret/a --apply-crds --wait=legacy --history-max=5',
		'upgrade --chart=repo/web --version=1.2.3 --values=prod.yaml --install --on-failure=uninstall',
		'unlock --to=deployed',
		'adopt deployment/web --keep',
		'adopt deployment/web --let-go',
		'repair --fix=prune --keep=10',
		'repair --fix=apis --in-place --record=sh.helm.release.v1.web.v1',
		'repair --fix=drift --object=configmap/a --suspend',
		'restart deployment/a deployment/b',
		'delete-pod db-0',
		'flux reset --recreate=statefulset/db',
		'uninstall --keep-history',
		'undo 20261102T031500-000-shop-web --object=secret/keys',
	])('repeats %s', line => {
		const [command = '', ...words] = line.split(' ');
		const invocation = describeRequest(parse(command, words), {tag: 2});
		expect(invocation.arguments.toSorted()).toEqual(words.toSorted());
		expect(invocation.omitted).toEqual([]);
	});

	it.each<[string, Mapping, string]>([
		['--set=password=abc', {password: 'abc'}, '--set'],
		['--set=tag=2,password=abc', {tag: 2, password: 'abc'}, '--set'],
		['--set-string=env[0].value=abc', {env: [{name: 'DB_PASSWORD', value: 'abc'}]}, '--set-string'],
		['--chart=https://kim:hunter2-hunter2@charts.example.test/web.tgz', {}, '--chart'],
		['--values=-', {}, '--values'],
	])('leaves out %s', (word, values, flag) => {
		expect(describeRequest(parse('upgrade', [word]), values)).toMatchObject({arguments: [], omitted: [flag]});
	});

	it('says that values from the editor are missing', () => {
		expect(describeRequest({kind: 'upgrade', edit: true}).omitted).toEqual(['--values']);
	});
});
