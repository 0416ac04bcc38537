/** Runs actions on generated charts and edits, and checks that each does what its plan says. */
import process from 'node:process';
import {afterAll, describe, expect, it, type TestContext} from 'vitest';
import {inTrial, isFullRun} from '../harness/start-trial.ts';
import {majors} from '../harness/trial.ts';
import {formatValue} from './differences.ts';
import type {PrintedPlan} from './oracle.ts';
import {createRandom} from './random.ts';
import {scenarios} from './scenarios.ts';
import {openStage, type ActionResult} from './stage.ts';

function readInteger(name: string): number | null {
	const text = process.env[name] ?? '';
	if (!/^\d*$/v.test(text)) {
		throw new Error(`${name} must be a whole number, but is "${text}".`);
	}

	return text === '' ? null : Number(text);
}

/** Each round runs these on both Helm majors. */
const round = ['revert', 'upgrade', 'recreate', 'revert', 'rollback', 'crds'] as const;
const roundSize = round.length * majors.length;

const seed = readInteger('HELM_TRIAGE_TEST_SEED') ?? 1;
const count = readInteger('HELM_TRIAGE_TEST_CASES') ?? roundSize * (isFullRun() ? 5 : 1);
const onlyIndex = readInteger('HELM_TRIAGE_TEST_CASE');

const cases = (onlyIndex === null ? Array.from({length: count}, (_, index) => index) : [onlyIndex]).map(index => ({
	index,
	major: majors[index % majors.length]!,
	family: round[Math.floor(index / majors.length) % round.length]!,
}));

type Case = (typeof cases)[number];
type Score = Case & {readonly outcome: 'passed' | 'blocked' | 'failed'; readonly result: ActionResult | undefined};

const scores: Score[] = [];

const formatPlan = ({objects, rollouts, consequences, reasons}: PrintedPlan): readonly string[] => [
	...objects.flatMap(({address, change, fields}) => [
		`${change} ${address}`,
		...fields.map(({path, live, wanted}) => `  ${path}: ${formatValue(live)} → ${formatValue(wanted)}`),
	]),
	...rollouts.map(({address, pods}) => `rollout ${address}: ${pods} pods`),
	...consequences.map(({kind, object, message}) => `consequence ${kind} ${object}: ${message}`),
	...reasons.map(({code, message}) => `blocker ${code}: ${message}`),
];

async function runCase(testCase: Case, {annotate}: TestContext): Promise<void> {
	const {index, major, family} = testCase;
	const log: string[] = [];
	const problems: string[] = [];
	let result: ActionResult | undefined;
	await inTrial(async trial => {
		result = await scenarios[family](await openStage(trial, major, createRandom(seed, index), log));
		problems.push(...result.violations.map(({code, address, detail}) => `${code} ${address}: ${detail}`));
	})().catch((error: unknown) => problems.push(String(error)));

	const outcome = result?.plan.verdict === 'go' ? 'passed' : 'blocked';
	scores.push({...testCase, result, outcome: problems.length > 0 ? 'failed' : outcome});
	const details = ['Steps:', ...log, ...(result === undefined ? [] : ['Plan:', ...formatPlan(result.plan)])];
	if (problems.length > 0) {
		const rerun = `HELM_TRIAGE_TEST_SEED=${seed} HELM_TRIAGE_TEST_CASE=${index} npm run test:cluster -- generated/plans`;
		expect.fail([...problems, ...details, `Rerun: ${rerun}`].join('\n'));
	}

	if (outcome === 'blocked') {
		await annotate(details.join('\n'), 'blocked');
	}
}

function formatTally(): string {
	const formatRow = (label: string, group: readonly Score[]): string => {
		const counts = ['passed', 'blocked', 'failed'].map(
			name => `${group.filter(({outcome}) => outcome === name).length} ${name}`,
		);
		return `${label.padEnd(18)}${counts.join(', ')}`;
	};

	const sorted = scores.toSorted((a, b) => a.index - b.index);
	const groups = Map.groupBy(sorted, ({family, major}) => `${family}, Helm ${major}`);
	const blocked = sorted
		.filter(({outcome}) => outcome === 'blocked')
		.map(({index, result}) => {
			const codes = result!.plan.reasons.filter(({acknowledged}) => !acknowledged).map(({code}) => code);
			return `${index} (${[...new Set(codes)].join(', ')})`;
		});
	return [
		`Generated cases of seed ${seed}`,
		...[...groups].map(([label, group]) => formatRow(label, group)),
		formatRow('total', scores),
		`Blocked cases: ${blocked.join(', ') || 'none'}`,
	].join('\n');
}

describe(`generated cases of seed ${seed}`, () => {
	afterAll(() => {
		process.stdout.write(`\n${formatTally()}\n`);
	});

	it.concurrent.for(cases)('case $index: $family with Helm $major does what its plan says', runCase);

	// A product that blocked every plan would pass every case.
	it.runIf(cases.length >= roundSize)('runs most plans, over at least ten kinds', () => {
		const ran = scores.flatMap(({result}) => (result?.plan.verdict === 'go' ? result.plan.objects : []));
		const changedKinds = new Set(
			ran.filter(({change}) => change !== 'same').map(({address}) => address.split('/')[0]),
		);
		expect(scores.filter(({outcome}) => outcome === 'blocked').length).toBeLessThan(scores.length / 2);
		expect(changedKinds.size).toBeGreaterThanOrEqual(10);
	});
});
