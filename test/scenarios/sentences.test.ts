/** Checks the text of all findings, repairs and plans for each recorded incident. */
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import type {Plan} from '../../source/actions/plan/types.ts';
import {planRepair} from '../../source/actions/repair/collect.ts';
import {suggestRepairs} from '../../source/actions/repair/plan.ts';
import {planRollback} from '../../source/actions/rollback/collect.ts';
import {planCancelUninstall, planUninstall} from '../../source/actions/uninstall/collect.ts';
import {planUnlock} from '../../source/actions/unlock/action.ts';
import {fixCodes} from '../../source/helm/command.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import type {Result} from '../../source/shared/result.ts';
import {collectReleaseFacts} from '../../source/triage/pipeline.ts';
import {triage as diagnose} from '../../source/triage/evaluate.ts';
import type {RepairOptions} from '../../source/triage/detect/records/repairs/offer.ts';
import {createRealSession} from '../support/builders/session-options.ts';

const folder = path.join(import.meta.dirname, '../../fixtures/scenarios');
const {signal} = new AbortController();
const names = readdirSync(folder).filter(name => name !== 'mixed-releases');

/** Matches doubled punctuation or spaces and leaked values such as `undefined`. */
const malformedTextPattern = /[!.?]\.(?:\s|$)|[^\s.] {2,}\S|\bundefined\b|\bNaN\b|\[object /v;

const defaultRepairOptions: Omit<RepairOptions, 'fix'> = {
	record: null,
	believe: null,
	inPlace: true,
	limit: 2,
	objects: [],
	finalizer: null,
};

const collectStrings = (value: unknown): readonly string[] => {
	if (typeof value === 'string') {
		return [value];
	}

	return typeof value === 'object' && value !== null
		? Object.values(value).flatMap(item => collectStrings(item))
		: [];
};

const collectPlanStrings = (plan: Result<Plan>): readonly string[] => {
	if (!plan.ok) {
		return [plan.problem.message, plan.problem.hint ?? ''];
	}

	const {reasons, notes, steps} = plan.value;
	return [
		...reasons.map(({message}) => message),
		...notes,
		...steps.flatMap(({title, effect, precondition, reverse}) =>
			collectStrings({title, effect, precondition, reverse}),
		),
	];
};

describe('generated messages', () => {
	it.each(names)('%s: contains no doubled punctuation or leaked JavaScript values', async name => {
		const {release} = JSON.parse(readFileSync(path.join(folder, name, 'expected.json'), 'utf8')) as {
			release: string;
		};
		const session = await createRealSession({from: path.join(folder, name)});
		const query = {
			namespace: name.startsWith('record-moved') ? 'payments-copy' : 'payments',
			name: release,
			acknowledge: [],
		};
		const read = await drainSteps(collectReleaseFacts(session, {...query, live: true}, signal));
		const triage = read.ok ? diagnose(read.value.facts) : null;
		const offers = read.ok
			? suggestRepairs(read.value.facts).map(({title, evidence, effect, needs}) => ({
					title,
					evidence,
					effect,
					needs,
				}))
			: [];
		const plans = [
			await drainSteps(planRollback(session, {...query, to: null, flags: {}}, signal)),
			await drainSteps(planUninstall(session, {...query, keepHistory: false, flags: {}}, signal)),
			...(await Promise.all(
				(['failed', 'deployed', 'aside'] as const).map(async strategy =>
					drainSteps(planUnlock(session, {...query, strategy}, signal)),
				),
			)),
			...(await Promise.all(
				fixCodes.map(async fix =>
					drainSteps(planRepair(session, {...query, choice: {...defaultRepairOptions, fix}}, signal)),
				),
			)),
			await drainSteps(planCancelUninstall(session, query, signal)),
		].flatMap(plan => collectPlanStrings(plan));
		const all = [...collectStrings(triage?.findings), ...collectStrings(offers), ...plans];
		expect(all.length).toBeGreaterThan(0);
		expect(all.filter(text => malformedTextPattern.test(text))).toEqual([]);
	});
});
