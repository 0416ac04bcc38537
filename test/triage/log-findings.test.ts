import {describe, expect, it} from 'vitest';
import type {SameNameRelease} from '../../source/session/find-release.ts';
import {toKnown} from '../../source/shared/result.ts';
import {triage} from '../../source/triage/evaluate.ts';
import type {Facts, Triage} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLog} from '../support/builders/log.ts';
import {buildHistory, buildHistoryFromRecords, type RecordInput} from '../support/builders/record.ts';
import {wording} from '../support/wording.ts';

type FactOverrides = Partial<Pick<Facts, 'elsewhere'>>;

const triageWithLog = (inputs: readonly RecordInput[], log: string, overrides: FactOverrides = {}): Triage =>
	triage(
		buildFacts(inputs.length === 0 ? buildHistoryFromRecords() : buildHistory(...inputs), {
			...buildLog(log),
			...overrides,
		}),
	);
const summarizeFindings = ({findings}: Triage): readonly string[] =>
	findings.map(({row, severity, confidence}) => `${row} ${severity} ${confidence}`);

const healthy: readonly RecordInput[] = [{revision: 1, status: 'superseded'}, {revision: 2}];
const lockError = 'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress';
const timeoutError = 'Error: UPGRADE FAILED: timed out waiting for the condition';
const ownershipError =
	'Error: UPGRADE FAILED: Unable to continue with update: Service "web" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; annotation validation error: missing key "meta.helm.sh/release-name": must be set to "web"';
const templateError =
	'Error: UPGRADE FAILED: template: web/templates/deployment.yaml:21:24: executing "web/templates/deployment.yaml" at <.Values.image.tag>: nil pointer evaluating interface {}.tag';
const staging: SameNameRelease = {namespace: 'staging', driver: 'secret', revision: 4, status: 'deployed'};

describe('triage with a log', () => {
	it('adds the log as evidence to a matching finding', () => {
		const found = triageWithLog([{revision: 1}, {revision: 2, status: 'pending-upgrade'}], lockError);
		expect(summarizeFindings(found)).toEqual(['stale-upgrade-lock critical likely']);
		expect(found.findings[0]?.evidence).toContainEqual({
			what: wording(),
			where: 'upgrade.log line 1',
			seen: true,
			revision: null,
		});
	});

	it('uses the records to resolve an ambiguous error', () => {
		expect(summarizeFindings(triageWithLog([{revision: 1, status: 'pending-install'}], lockError))).toEqual([
			'first-install-stuck critical likely',
		]);
		expect(
			summarizeFindings(
				triageWithLog(
					[{revision: 1, status: 'uninstalling'}],
					'Error: UPGRADE FAILED: "web" has no deployed releases',
				),
			),
		).toEqual(['uninstall-stuck critical likely']);
	});

	it('downgrades an error that the records contradict', () => {
		expect(summarizeFindings(triageWithLog(healthy, lockError))[0]).toBe('stale-upgrade-lock info cannot-tell');
		expect(summarizeFindings(triageWithLog(healthy, timeoutError))[0]).toBe('wait-timed-out info cannot-tell');
		expect(triageWithLog(healthy, timeoutError).recommended).toBeNull();
	});

	it('recognizes a failure from an earlier revision', () => {
		const found = triageWithLog(
			[
				{revision: 1, status: 'superseded'},
				{
					revision: 2,
					status: 'failed',
					description: 'Upgrade "web" failed: timed out waiting for the condition',
				},
				{revision: 3},
			],
			timeoutError,
		);
		expect(summarizeFindings(found)[0]).toBe('wait-timed-out info likely');
		expect(found.findings[0]?.title).toMatchInlineSnapshot(
			`"The log is about an earlier failure, in revision 2: timed out waiting for resources."`,
		);
	});

	it('reports errors that create no revision as likely warnings', () => {
		expect(summarizeFindings(triageWithLog(healthy, ownershipError))[0]).toBe('ownership-refused warning likely');
		expect(summarizeFindings(triageWithLog(healthy, templateError))[0]).toBe('values-lost warning likely');
	});

	it('keeps findings from the records alongside findings from the log', () => {
		const failed: readonly RecordInput[] = [
			{revision: 1},
			{revision: 2, status: 'failed', description: 'Upgrade "web" failed: timed out waiting for the condition'},
		];
		expect(summarizeFindings(triageWithLog(failed, ownershipError))).toEqual([
			'ownership-refused warning likely',
			'wait-timed-out warning cannot-tell',
		]);
	});

	it('attributes "has no deployed releases" to the wrong target when the release is deployed', () => {
		const found = triageWithLog(healthy, 'Error: UPGRADE FAILED: "web" has no deployed releases');
		expect(summarizeFindings(found)[0]).toBe('no-deployed-release warning likely');
		expect(found.recommended).toBeNull();
		expect(found.findings[0]?.title).toMatchInlineSnapshot(
			`"Revision 2 is deployed here: the log is older, or from somewhere else."`,
		);
	});

	it('ignores errors for another release or namespace', () => {
		expect(summarizeFindings(triageWithLog(healthy, 'Upgrade "other" failed: context deadline exceeded'))).toEqual(
			[],
		);
		expect(summarizeFindings(triageWithLog(healthy, `helm upgrade web chart -n staging\n${lockError}`))).toEqual(
			[],
		);
	});

	it('ignores storage errors in another namespace but keeps resource errors', () => {
		const storage = (namespace: string): string =>
			`Error: UPGRADE FAILED: query: failed to query with labels: secrets is forbidden: User "ci" cannot list resource "secrets" in API group "" in the namespace "${namespace}"`;
		expect(summarizeFindings(triageWithLog(healthy, storage('staging')))).toEqual([]);
		expect(summarizeFindings(triageWithLog(healthy, storage('shop')))).toEqual(['forbidden warning likely']);
		expect(
			summarizeFindings(
				triageWithLog(
					healthy,
					'Error: UPGRADE FAILED: could not get information about the resource: roles.rbac.authorization.k8s.io "web" is forbidden: User "ci" cannot get resource "roles" in API group "rbac.authorization.k8s.io" in the namespace "staging"',
				),
			),
		).toEqual(['forbidden warning likely']);
	});

	it('deduplicates errors and limits the number of findings', () => {
		const found = triageWithLog(
			healthy,
			[lockError, lockError, timeoutError, ownershipError, templateError].join('\n'),
		);
		expect(new Set(summarizeFindings(found)).size).toBe(found.findings.length);
		expect(found.findings.length).toBeLessThan(8);
	});
});

describe('triage with a log but no records', () => {
	it('lists other namespaces and drivers that have the release', () => {
		const found = triageWithLog([], 'Error: UPGRADE FAILED: "web" has no deployed releases', {
			elsewhere: toKnown([staging, {...staging, namespace: 'shop', driver: 'configmap'}]),
		});
		expect(summarizeFindings(found)).toEqual(['no-deployed-release critical likely']);
		expect(found.findings[0]).toMatchObject({title: wording(), meaning: wording('ConfigMaps'), recommended: null});
	});

	it('is inconclusive when other namespaces cannot be searched', () => {
		const found = triageWithLog([], 'Error: release: not found', {
			elsewhere: {known: false, why: 'forbidden', verb: 'list secrets in all namespaces'},
		});
		expect(summarizeFindings(found)).toEqual(['no-deployed-release critical cannot-tell']);
	});

	it('diagnoses the error from the log alone', () => {
		expect(triageWithLog([], ownershipError).recommended).toMatchObject({
			id: 'adopt',
			command: 'helm-triage adopt web Service/shop/web --context=eu --namespace=shop',
		});
		expect(summarizeFindings(triageWithLog([], lockError))).toEqual(['stale-upgrade-lock info cannot-tell']);
		expect(
			summarizeFindings(
				triageWithLog(
					[],
					'Error: INSTALLATION FAILED: release web failed, and has been uninstalled due to atomic being set: context deadline exceeded',
				),
			),
		).toEqual(['wait-timed-out warning likely']);
	});
});
