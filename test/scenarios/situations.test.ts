/** Every runbook rule must be reproduced with real Helm or have a documented exception. */
import {readdirSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {findRecording} from '../support/builders/recording.ts';
import {runbookRules} from '../../source/explain/catalog/runbook.ts';
import {majors} from '../cluster/harness/trial.ts';
import {incidents} from '../cluster/incidents/all.ts';
import {detectedSituations, situations} from '../support/builders/situations.ts';

/** Situations that cannot be recorded with both Helm versions. */
const coverageExceptions: Readonly<Record<string, {readonly majors: readonly number[]; readonly why: string}>> = {
	'apply-conflict': {majors: [4], why: 'Helm 3 has no server-side apply'},
	'unattended-action': {
		majors: [],
		why: 'It depends on the local journal, which recordings do not hold; see test/cluster/unattended.test.ts',
	},
};

const known = new Set<string>([...situations, ...detectedSituations, 'none']);

describe('incident catalog', () => {
	it.each(situations)('reproduces %s on every applicable Helm version', situation => {
		const produced = new Set(
			incidents.filter(incident => incident.situation === situation).flatMap(incident => incident.majors),
		);
		expect(majors.filter(major => produced.has(major))).toEqual(coverageExceptions[situation]?.majors ?? majors);
	});

	it('refers only to known rules', () => {
		expect(incidents.flatMap(({situation, row}) => [situation, row]).filter(row => !known.has(row))).toEqual([]);
		expect(runbookRules.map(({id}) => id).filter(id => !known.has(id))).toEqual([]);
	});

	it('has unique names and descriptions', () => {
		expect(new Set(incidents.map(({name}) => name)).size).toBe(incidents.length);
		expect(new Set(incidents.map(({story}) => story.join('\n'))).size).toBe(incidents.length);
	});

	it('includes the known edge cases', () => {
		expect(incidents.map(({name}) => name)).toEqual(
			expect.arrayContaining([
				'rollback-to-failed-fails',
				'rollback-apply-failed',
				'rollback-over-lock-fails',
				'record-moved',
				'taken-by-release',
				'pruned-target',
				'two-clients',
				'lost-final-write',
			]),
		);
	});

	it('has a recording for every incident except the very large ones', () => {
		const recorded = new Set(readdirSync(path.join(import.meta.dirname, '../../fixtures/scenarios')));
		const missing = incidents
			.filter(({bulky}) => !bulky)
			.flatMap(({name, majors: versions}) => versions.map(major => findRecording(name, major)))
			.filter(name => !recorded.has(name));
		expect(missing).toEqual([]);
	});
});
