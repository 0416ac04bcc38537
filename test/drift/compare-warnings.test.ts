import {describe, expect, it} from 'vitest';
import {
	createApplyFailureWarnings,
	createDuplicateWarnings,
	createLeftBehindWarning,
	findResourceWarnings,
	isOwnedByOtherManager,
} from '../../source/drift/compare.ts';
import {readManagedFields} from '../../source/drift/managed-fields/parse.ts';
import {wording} from '../support/wording.ts';

describe('createDuplicateWarnings', () => {
	it('names the duplicate env variable and says that the last value wins', () => {
		expect(
			createDuplicateWarnings([{path: ['spec', 'containers', {keys: [['name', 'web']]}, 'env'], name: 'LEVEL'}]),
		).toEqual([{code: 'duplicate-env', message: wording('spec.containers[name=web].env')}]);
	});

	it('chooses the warning code by list name', () => {
		expect(
			['ports', 'volumeMounts', 'volumes', 'constructor'].map(
				list => createDuplicateWarnings([{path: ['spec', list], name: '80/TCP'}])[0]?.code,
			),
		).toEqual(['duplicate-port', 'duplicate-mount', 'duplicate-volume', 'duplicate-item']);
	});
});

describe('createLeftBehindWarning', () => {
	it('explains the effect of client-side and server-side apply', () => {
		expect(createLeftBehindWarning(['spec', 'type'], 'helm').message).toMatchInlineSnapshot(
			`"spec.type was set by helm but is no longer in the manifest. Client-side apply keeps the value; server-side apply resets it to the default."`,
		);
	});
});

describe('findResourceWarnings', () => {
	it('reports when a resource started terminating', () => {
		expect(
			findResourceWarnings(
				{apiVersion: 'v1'},
				{apiVersion: 'v1', metadata: {deletionTimestamp: '2026-11-02T03:14:09Z'}},
			),
		).toEqual([{code: 'terminating', message: wording('2026-11-02T03:14:09Z')}]);
	});

	it('warns when the live resource was read with a different API version', () => {
		expect(findResourceWarnings({apiVersion: 'policy/v1beta1'}, {apiVersion: 'policy/v1'})).toEqual([
			{code: 'other-version', message: wording('policy/v1beta1')},
		]);
	});

	it('returns no warnings for an ordinary resource', () => {
		expect(findResourceWarnings({apiVersion: 'v1'}, {metadata: {deletionTimestamp: null}})).toEqual([]);
		expect(findResourceWarnings(null, null)).toEqual([]);
	});
});

describe('conflicts on a resource without drift', () => {
	const entry = (manager: string, fieldsV1: object, subresource?: string) => ({
		manager,
		operation: 'Apply',
		apiVersion: 'apps/v1',
		time: '2026-11-02T03:14:09Z',
		fieldsType: 'FieldsV1',
		fieldsV1,
		...(subresource !== undefined && {subresource}),
	});
	const live = (...managedFields: object[]) => readManagedFields({metadata: {managedFields: managedFields as never}});
	const folded = [
		{
			path: ['spec', 'ingress', 0, 'ports', 0, 'protocol'],
			change: 'added' as const,
			before: null,
			after: 'TCP',
			code: 'protocol',
			reason: 'the default',
		},
	];
	const ingress = {'f:spec': {'f:ingress': {}}};

	it('detects another field manager on an ignored field or its enclosing list', () => {
		expect(isOwnedByOtherManager(folded, live(entry('helm', ingress), entry('other', ingress)), 'helm')).toBe(true);
		expect(
			isOwnedByOtherManager([{...folded[0]!, path: ['spec', 'egress']}], live(entry('other', ingress)), 'helm'),
		).toBe(false);
	});

	it('ignores fields owned only by Helm or through the status subresource', () => {
		expect(isOwnedByOtherManager(folded, live(entry('helm', ingress)), 'helm')).toBe(false);
		expect(isOwnedByOtherManager(folded, live(entry('controller', ingress, 'status')), 'helm')).toBe(false);
	});

	it('reports whether the next upgrade or rollback fails, and why', () => {
		const fails = {outcome: 'fails' as const, reason: 'Held by other.'};
		const restored = {outcome: 'restored' as const, reason: ''};
		expect(createApplyFailureWarnings({upgrade: fails, rollback: restored})).toEqual([
			{code: 'upgrade-fails', message: wording()},
		]);
		expect(createApplyFailureWarnings({upgrade: restored, rollback: fails}).map(({code}) => code)).toEqual([
			'rollback-fails',
		]);
		expect(createApplyFailureWarnings({upgrade: restored, rollback: restored})).toEqual([]);
	});
});
