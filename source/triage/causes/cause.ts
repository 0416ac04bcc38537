import {getRule} from '../../explain/catalog/runbook.ts';
import type {RuleId} from '../../explain/types.ts';
import type {EventRecord} from '../../health/types.ts';
import type {Labels} from '../../kubernetes/fields.ts';
import {getApiGroup, type ObjectName} from '../../kubernetes/resource-name.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {compact, type Sparse} from '../../shared/compact.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {toJsonPointer} from '../../shared/json-patch.ts';
import {buildKubectlCommand, buildRollbackOption, buildUpgradeOption, type OptionCommand} from '../options/options.ts';
import {type Evidence, type Facts, type Option, type ResourceReference, impactLevels} from '../types.ts';
import {createEvidence} from './evidence.ts';
import type {Cause, Detector, Suspect} from './types.ts';

export const formatResource = ({kind, name}: Pick<ResourceReference, 'kind' | 'name'>): string => `${kind}/${name}`;

export const formatLabels = (labels: Labels): string =>
	Object.entries(labels)
		.map(([key, value]) => `${key}=${value}`)
		.join(',');

const maxListedNames = 3;

export const formatNames = (names: Iterable<string>): string =>
	joinWithAnd([...new Set(names)], maxListedNames) || 'none';

/** Causes are serialized, so they must not carry the live object that came with a reference. */
export const toReference = ({kind, namespace, name}: ResourceReference): ResourceReference => ({kind, namespace, name});

export const suspect = (resource: ResourceReference, path?: RegExp): Suspect => ({
	resource: toReference(resource),
	...(path !== undefined && {path}),
});

export const observe = (resource: Pick<ResourceReference, 'kind' | 'name'>, what: string): Evidence =>
	createEvidence(`${formatResource(resource)}: ${what}`);

export const quoteEvent = ({reason, message, about}: EventRecord): Evidence =>
	createEvidence(`${reason}: ${message}`, `event on ${formatResource(about)}`);

type CauseDetails = Partial<Omit<Cause, 'evidence' | 'fixes' | 'avoid'>> & {
	readonly evidence?: Sparse<Evidence>;
	readonly fixes?: Sparse<Option>;
	readonly avoid?: Sparse<string>;
};

type CauseInput = Pick<Cause, 'code' | 'rule' | 'resource' | 'summary' | 'impact'> & CauseDetails;

export const createCause = ({resource, explains = [], evidence, fixes, avoid, ...input}: CauseInput): Cause => ({
	reason: null,
	confidence: 'certain',
	suspects: [],
	...input,
	evidence: compact(evidence),
	fixes: compact(fixes),
	...(avoid && {avoid: compact(avoid)}),
	resource: toReference(resource),
	explains: explains.map(workload => toReference(workload)),
});

/** A warning from these rules does not stop the next deploy. */
const riskRuleIds: ReadonlySet<RuleId> = new Set([
	'rollback-no-effect',
	'values-lost',
	'objects-deleted-by-upgrade',
	'not-ready',
	'drift',
	'values-ineffective',
	'log-errors',
	'mixed-writers',
	'history-hole',
	'huge-ledger',
	'unattended-action',
]);

export type ReleaseCauseInput = Pick<Cause, 'rule' | 'summary'> &
	Omit<CauseDetails, 'evidence'> & {readonly meaning: string; readonly evidence: Sparse<Evidence>};

/** Reports a state of the whole release. It has the usual severity of its rule and recommends nothing by default. */
export function createReleaseCause({release: {namespace, name}}: Facts, {meaning, ...input}: ReleaseCauseInput): Cause {
	const {rule, severity = getRule(rule).severity} = input;
	const isRisk = severity === 'warning' && riskRuleIds.has(rule);
	return createCause({
		code: rule,
		resource: {kind: 'Release', namespace, name},
		isReleaseState: true,
		severity,
		impact: {level: severity === 'info' ? 'info' : isRisk ? 'risk' : 'blocked', summary: meaning},
		recommended: null,
		...input,
	});
}

/** The result of a detector that found one release state. */
export const reportState = (facts: Facts, input: ReleaseCauseInput): readonly Cause[] => [
	createReleaseCause(facts, input),
];

/** Combines detectors of which only the first with a result is of interest. */
export const detectFirst =
	(...detectors: readonly Detector[]): Detector =>
	(facts, search) =>
		detectors
			.values()
			.map(detect => detect(facts, search))
			.find(causes => causes.length > 0) ?? [];

export const buildFix = (title: string, command: OptionCommand, effect: string, undo: string): Option => ({
	id: 'fix',
	title,
	risk: 'medium',
	...command,
	effect,
	undo,
	revision: null,
});

/** For a command that only reads. Its title says what it shows, which must be more than the evidence does. */
export const buildInspection = (title: string, command: OptionCommand, effect: string): Option => ({
	...buildFix(title, command, effect, 'Nothing to undo: the command only reads.'),
	id: 'inspect',
	risk: 'low',
});

export const buildChartFix = (title: string, effect = 'Upgrade with the corrected chart or values.'): Option => ({
	...buildUpgradeOption(effect),
	title,
});

export function formatKubectlTarget({apiVersion, kind, name}: ObjectName): string {
	const group = getApiGroup(apiVersion);
	return `${kind.toLowerCase()}${group.includes('.') ? `.${group}` : ''}/${name}`;
}

export const usesServerSideApply = ({history}: Facts): boolean =>
	getLastRevision(history)?.record.decoded?.release?.applyMethod === 'ssa';

/**
 * A patch as `helm` leaves a client-side release with one field manager. Server-side apply conflicts with a patch under
 * any name, and that name would only hide who made it.
 */
const getFieldManagerFlags = (facts: Facts): readonly string[] =>
	usesServerSideApply(facts) || facts.release.standIn ? [] : ['--field-manager=helm'];

const describeLaterConflict = (facts: Facts): string =>
	usesServerSideApply(facts) ? ' An upgrade that sets another value will need --force-conflicts.' : '';

export type FieldUpdate = readonly [path: ReadonlyArray<string | number>, value: unknown];

export function buildPatchCommand(facts: Facts, resource: ObjectName, updates: readonly FieldUpdate[]): OptionCommand {
	const patch = JSON.stringify(updates.map(([path, value]) => ({op: 'add', path: toJsonPointer(path), value})));
	// A redacted patch would write fingerprints to the cluster.
	return facts.redactor.text(patch) === patch
		? buildKubectlCommand(
				facts,
				[
					'patch',
					formatKubectlTarget(resource),
					'--type=json',
					`--patch=${patch}`,
					...getFieldManagerFlags(facts),
				],
				resource.namespace,
			)
		: {
				command: null,
				needs: [`a manual edit of ${formatResource(resource)}, because the patch would contain a secret`],
			};
}

export const buildPatchFix = (
	facts: Facts,
	title: string,
	resource: ObjectName,
	...updates: readonly FieldUpdate[]
): Option =>
	buildFix(
		title,
		buildPatchCommand(facts, resource, updates),
		`Changes the live ${resource.kind}. Make sure that ${facts.release.standIn ? 'its source agrees before the next deploy' : 'the chart and values agree before the next upgrade'}.` +
			describeLaterConflict(facts),
		'Patch the field back to its current value.',
	);

/** A rollback to the latest revision restores missing fields and resources without needing the chart. */
export function buildReapplyFix(facts: Facts): Option {
	const to = getLastRevision(facts.history)?.revision ?? 1;
	return {...buildRollbackOption(facts, {to, risk: 'medium', warning: null}), title: `Apply revision ${to} again`};
}

export const compareImpact = (a: Pick<Cause, 'impact'>, b: Pick<Cause, 'impact'>): number =>
	impactLevels.indexOf(a.impact.level) - impactLevels.indexOf(b.impact.level);
