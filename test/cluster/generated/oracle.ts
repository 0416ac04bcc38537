/** Compares what happened in the cluster with the JSON of the plan. Nothing here may import the product's code. */
import {isDeepStrictEqual} from 'node:util';
import {
	formatDifference,
	formatValue,
	isDefaultDropped,
	isFilledIn,
	listDifferences,
	skipped,
	withoutBookkeeping,
	type Difference,
} from './differences.ts';
import {getAddress, getAt, setAt, type Resource} from './objects.ts';
import {resolvePlanPath} from './plan-paths.ts';
import {isWorkload, listPods, type Snapshot} from './snapshot.ts';

type PrintedField = {readonly path: string; readonly live: unknown; readonly wanted: unknown; readonly outcome: string};

export type PrintedPlan = {
	readonly digest: string;
	readonly verdict: 'go' | 'stop';
	readonly reasons: ReadonlyArray<{readonly code: string; readonly message: string; readonly acknowledged: boolean}>;
	readonly objects: ReadonlyArray<{
		readonly address: string;
		readonly change: string;
		readonly fields: readonly PrintedField[];
	}>;
	readonly rollouts: ReadonlyArray<{readonly address: string; readonly pods: number}>;
	readonly consequences: ReadonlyArray<{
		readonly kind: string;
		readonly object: string;
		readonly isDeleted: boolean;
		readonly affected?: ReadonlyArray<{readonly object: string; readonly fields: readonly string[]}>;
		readonly message: string;
	}>;
};

export type Violation = {
	readonly code:
		| 'wrong-change'
		| 'wrong-field'
		| 'unlisted-field'
		| 'wrong-rollout'
		| 'not-restored'
		| 'changed-while-blocked'
		| 'rejected';
	readonly address: string;
	readonly detail: string;
};

type Transition = {
	readonly address: string;
	readonly before: Resource | undefined;
	readonly after: Resource | undefined;
};

const listTransitions = (before: Snapshot, after: Snapshot, planned: readonly string[] = []): readonly Transition[] =>
	[...new Set([...before.keys(), ...after.keys(), ...planned])].map(address => ({
		address,
		before: before.get(address),
		after: after.get(address),
	}));

/** Pods are checked through their workload. */
const isControlled = (object: Resource | undefined): boolean => ['Pod', 'ReplicaSet'].includes(object?.kind ?? '');

const isReleaseRecord = (object: Resource | undefined): boolean => object?.['type'] === 'helm.sh/release.v1';

function observeChange({before, after}: Transition): 'absent' | 'create' | 'delete' | 'recreate' | 'patch' | 'same' {
	if (before === undefined) {
		return after === undefined ? 'absent' : 'create';
	}

	if (after === undefined) {
		return 'delete';
	}

	if (before.metadata.uid !== after.metadata.uid) {
		return 'recreate';
	}

	return isDeepStrictEqual(withoutBookkeeping(before), withoutBookkeeping(after)) ? 'same' : 'patch';
}

const isRedacted = ({before, after}: Difference): boolean =>
	typeof before === 'string' && before.includes('⟨#') && after !== undefined;

/** A plan prints null for an absent field, hides secrets and may leave out defaults. */
const matchesPrinted = (printed: unknown, actual: unknown, key: string | number | undefined): boolean =>
	listDifferences(printed, actual, [key ?? '']).every(difference => isRedacted(difference) || isFilledIn(difference));

/** An item that is inserted or removed at an index shifts its neighbors, so that index means nothing on the other side. */
const locate = (object: Resource, path: string, printed: unknown) =>
	printed === null && /\[\d+\]$/v.test(path) ? null : resolvePlanPath(object, path);

function checkListedField(field: PrintedField, before: Resource, after: Resource): string | null {
	const [from, to] = [locate(before, field.path, field.live), locate(after, field.path, field.wanted)];
	const [was, is] = [from ? getAt(before, from) : undefined, to ? getAt(after, to) : undefined];
	const isUnchanged = isDeepStrictEqual(was, is);
	// The API server allocates an address to a Service that has none.
	const isAllocated = field.path === 'spec.clusterIP' && field.wanted === null && is !== 'None';
	const isTrue =
		field.outcome === 'survives'
			? isUnchanged
			: !isUnchanged &&
				matchesPrinted(field.live, was, from?.at(-1)) &&
				(isAllocated || matchesPrinted(field.wanted, is, to?.at(-1)));
	return isTrue
		? null
		: `${field.path}: planned ${formatValue(field.live)} → ${formatValue(field.wanted)} (${field.outcome}), but was ${formatValue(was)} → ${formatValue(is)}`;
}

function skipListedFields(object: Resource, fields: readonly PrintedField[], side: 'live' | 'wanted'): Resource {
	const copy = withoutBookkeeping(object);
	const paths = fields
		.filter(({outcome}) => outcome !== 'survives')
		.map(field => locate(copy, field.path, field[side]));
	// Children go first, because nothing can be set inside a skipped field.
	for (const path of paths.filter(found => found !== null).toSorted((a, b) => b.length - a.length)) {
		setAt(copy, path, skipped);
	}

	return copy;
}

/** Whether the plan accounts for a difference in another way than by listing the field. */
function isExplained(
	plan: PrintedPlan,
	object: Resource,
	fields: readonly PrintedField[],
	difference: Difference,
): boolean {
	const address = getAddress(object);
	const {path, before, after} = difference;
	const key = path.findLast(segment => typeof segment === 'string') ?? '';
	if (fields.length > 0 && (isFilledIn(difference) || isDefaultDropped(difference))) {
		return true;
	}

	if (key === 'nodePort' && after === undefined && fields.some(field => field.path === 'spec.type')) {
		return true;
	}

	// This annotation is how a restart is made.
	if (`${key}${formatValue(after)}`.includes('kubectl.kubernetes.io/restartedAt')) {
		return plan.rollouts.some(rollout => rollout.address === address);
	}

	const own = plan.consequences.filter(consequence => consequence.object === address);
	if (key === 'ownerReferences') {
		return own.some(({kind}) => kind === 'orphaned');
	}

	// The API server hides a stored field that the schema lacks, and serves it again once the schema has it.
	const schemaPath = `.${path.map(segment => `properties.${segment}`).join('.')}`;
	const addsToSchema = (field: PrintedField): boolean => field.live === null && field.path.endsWith(schemaPath);
	if (before === undefined && plan.objects.some(planned => planned.fields.some(field => addsToSchema(field)))) {
		return true;
	}

	if (object.kind === 'Widget') {
		const kinds = after === undefined ? ['pruned-fields', 'pruned-defaults'] : ['new-defaults'];
		return plan.consequences
			.flatMap(consequence => (kinds.includes(consequence.kind) ? (consequence.affected ?? []) : []))
			.some(affected => affected.object === address && affected.fields.includes(path.join('.')));
	}

	if (key.startsWith('clusterIP')) {
		return fields.some(field => field.path === 'spec.clusterIP') || own.some(({kind}) => kind === 'address');
	}

	return ['nodePort', 'replicas'].includes(key) && own.some(({message}) => message.includes(formatValue(before)));
}

/** Custom resources are named all at once, when their CRD is deleted. */
const isDeletionNamed = ({consequences}: PrintedPlan, deleted: Resource): boolean =>
	consequences.some(
		({kind, object, isDeleted}) =>
			(object === getAddress(deleted) && isDeleted) || (kind === 'custom-resources' && deleted.kind === 'Widget'),
	);

function checkObject(plan: PrintedPlan, transition: Transition): readonly Violation[] {
	const {address, before, after} = transition;
	const {change = 'same', fields = []} = plan.objects.find(object => object.address === address) ?? {};
	const observed = observeChange(transition);
	const isUntouched = ['same', 'keep'].includes(change);
	// An unannounced patch is reported field by field below.
	const isExpected =
		observed === change ||
		(isUntouched && ['same', 'absent', 'patch'].includes(observed)) ||
		(observed === 'delete' &&
			!plan.objects.some(object => object.address === address) &&
			isDeletionNamed(plan, before!));
	if (!isExpected) {
		return [{code: 'wrong-change', address, detail: `planned ${change}, but was ${observed}`}];
	}

	if (before === undefined || after === undefined) {
		return [];
	}

	const unlisted = listDifferences(
		skipListedFields(before, fields, 'live'),
		skipListedFields(after, fields, 'wanted'),
	).filter(difference => !isExplained(plan, before, fields, difference));
	return [
		...fields
			.flatMap(field => checkListedField(field, before, after) ?? [])
			.map((detail): Violation => ({code: 'wrong-field', address, detail})),
		...unlisted.map((difference): Violation => ({
			code: 'unlisted-field',
			address,
			detail: formatDifference(difference),
		})),
	];
}

function checkRollout(plan: PrintedPlan, address: string, before: Snapshot, after: Snapshot): readonly Violation[] {
	const [old, current] = [before, after].map(snapshot => {
		const workload = snapshot.get(address);
		return new Set(workload && listPods(snapshot, workload).map(({metadata}) => metadata.uid));
	});
	// Pods that only scaling adds or removes are not replaced.
	const replaced = Math.min(old!.size, current!.size) - old!.intersection(current!).size;
	const announced = plan.rollouts.find(rollout => rollout.address === address)?.pods ?? 0;
	const isTrue =
		replaced === 0 ? announced === 0 : announced >= replaced && announced <= Math.max(old!.size, current!.size);
	const detail = `announced ${announced} pods, but ${replaced} were replaced (${old!.size} before, ${current!.size} after)`;
	return isTrue ? [] : [{code: 'wrong-rollout', address, detail}];
}

/** Lists what the plan got wrong or left out. */
export function checkPrediction(plan: PrintedPlan, before: Snapshot, after: Snapshot): readonly Violation[] {
	const transitions = listTransitions(
		before,
		after,
		plan.objects.map(({address}) => address),
	).filter(transition => !isControlled(transition.before ?? transition.after) && !isReleaseRecord(transition.after));
	const workloads = new Set([
		...before.keys().filter(address => isWorkload(before.get(address)!)),
		...plan.rollouts.map(({address}) => address),
	]);
	return [
		...transitions.flatMap(transition => checkObject(plan, transition)),
		...[...workloads].flatMap(address => checkRollout(plan, address, before, after)),
	];
}

export const checkUnchanged = (before: Snapshot, after: Snapshot): readonly Violation[] =>
	listTransitions(before, after)
		.filter(transition => observeChange(transition) !== 'same')
		.map(transition => ({
			code: 'changed-while-blocked',
			address: transition.address,
			detail: observeChange(transition),
		}));

/** What a revert must produce. By design, it keeps added metadata and a replica count that the chart does not set. */
export function predictRevert(manifest: Resource, installed: Resource, edited: Resource): Resource {
	const expected = withoutBookkeeping(installed);
	for (const key of ['labels', 'annotations'] as const) {
		const merged = {...withoutBookkeeping(edited).metadata[key], ...expected.metadata[key]};
		setAt(expected, ['metadata', key], Object.keys(merged).length > 0 ? merged : expected.metadata[key]);
	}

	if (getAt(manifest, 'spec.replicas') === undefined) {
		setAt(expected, 'spec.replicas', getAt(edited, 'spec.replicas'));
	}

	return expected;
}

export function checkRevert(
	expected: Resource,
	edited: Resource,
	reverted: Resource | undefined,
): readonly Violation[] {
	// The API server allocates another node port for one that the edit released.
	const isReallocated = ({path, before, after}: Difference): boolean =>
		path.at(-1) === 'nodePort' &&
		after !== undefined &&
		!formatValue(edited['spec']).includes(`"nodePort":${formatValue(before)}`);
	return listDifferences(expected, reverted && withoutBookkeeping(reverted))
		.filter(difference => !isReallocated(difference))
		.map(difference => ({
			code: 'not-restored',
			address: getAddress(expected),
			detail: formatDifference(difference),
		}));
}
