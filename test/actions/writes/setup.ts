/** In-memory releases and prepared plans for the crash, fault and race tests. */
import {executeUndo, planUndo} from '../../../source/actions/undo/action.ts';
import {executeUnlock, planUnlock} from '../../../source/actions/unlock/action.ts';
import type {WriteOutcome} from '../../../source/actions/execute/write-outcome.ts';
import type {UnlockStrategy} from '../../../source/helm/command.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import type {Session} from '../../../source/session/types.ts';
import {isList, isMapping, type JsonValue} from '../../../source/shared/json.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import type {Result} from '../../../source/shared/result.ts';
import {configMaps, ownershipAnnotations, type RevisionSpec} from '../plan/release.ts';
import {createActionFixture, type ActionFixture} from '../rollback/setup.ts';
import {buildManagedFields, confirmAdopt, createAdoptFixture, ownedByWeb} from './adopt-setup.ts';

export const stuckRevisions: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded', manifest: configMaps('web', 'old')},
	{revision: 2, status: 'deployed', manifest: configMaps('web')},
	{revision: 3, status: 'pending-upgrade', manifest: configMaps('web', 'new')},
];

/** Builds live ConfigMaps owned by the release. */
export const liveConfigMaps = (...names: readonly string[]) =>
	names.map(name => ({
		apiVersion: 'v1',
		kind: 'ConfigMap',
		name,
		metadata: {annotations: ownershipAnnotations, labels: {'app.kubernetes.io/managed-by': 'Helm'}},
	}));

/** Creates a stuck release that suits the strategy: fully applied for `deployed`, otherwise not applied at all. */
export const createUnlockFixture = (strategy: UnlockStrategy): ActionFixture =>
	createActionFixture(stuckRevisions, {
		live: strategy === 'deployed' ? liveConfigMaps('web', 'new') : liveConfigMaps('web'),
	});

const {signal} = new AbortController();

/** A confirmed plan that can be run in any session. */
export type ConfirmedAction = {readonly run: (session: Session) => Promise<Result<WriteOutcome>>};

export const unwrapResult = <T>(result: Result<T>): T => {
	if (!result.ok) {
		throw new Error(`${result.problem.code}: ${result.problem.message}`);
	}

	return result.value;
};

/** Plans an unlock and returns a function that runs it. */
export const confirmUnlock = async (session: Session, strategy: UnlockStrategy): Promise<ConfirmedAction> => {
	const plan = unwrapResult(
		await drainSteps(planUnlock(session, {namespace: 'shop', name: 'web', strategy, acknowledge: []}, signal)),
	);
	return {run: async running => drainSteps(executeUnlock(running, {plan, strategy}, signal))};
};

/** Plans an undo and returns a function that runs it. */
export const confirmUndo = async (session: Session, id: string): Promise<ConfirmedAction> => {
	const plan = unwrapResult(await drainSteps(planUndo(session, {id, acknowledge: []}, signal)));
	return {run: async running => drainSteps(executeUndo(running, {id, plan}, signal))};
};

/** Creates a deployed release and two ConfigMaps for `adopt` or `adopt --let-go`. */
export const createAdoptableFixture = (letGo: boolean): ActionFixture => {
	const metadata = (name: string) => ({
		...(letGo ? ownedByWeb : {labels: {team: name}, annotations: {note: name}}),
		managedFields: [buildManagedFields('kubectl-client-side-apply')],
	});
	return createAdoptFixture(['one', 'two'].map(name => ({name, metadata: metadata(name), rest: {data: {a: name}}})));
};

/** Plans `adopt` or `adopt --let-go` for both ConfigMaps. */
export const confirmAdoption = async (session: Session, letGo: boolean): Promise<ConfirmedAction> =>
	unwrapResult(await confirmAdopt(session, {objects: ['cm/one', 'cm/two'], letGo}));

type Mapping = Readonly<Record<string, JsonValue>>;

const getMapping = (value: JsonValue | undefined, key: string): Mapping =>
	isMapping(value) && isMapping(value[key]) ? value[key] : {};

/** The parts of a release record or live resource that an action can change. */
type Content = {
	readonly labels: Mapping;
	readonly annotations: Mapping;
	readonly payload: JsonValue;
	readonly more: JsonValue;
};

const liveContent = (value: JsonValue): Content => {
	const metadata = getMapping(value, 'metadata');
	const {managedFields = []} = metadata;
	return {
		labels: getMapping(metadata, 'labels'),
		annotations: getMapping(metadata, 'annotations'),
		payload: getMapping(value, 'data'),
		// Ignore the helm-triage field manager, which our own writes add and remove.
		more: isList(managedFields)
			? managedFields
					.map(entry => (isMapping(entry) ? (entry['manager'] ?? null) : null))
					.filter(manager => manager !== 'helm-triage')
			: null,
	};
};

/** Returns the contents of every release record and live resource by name. Missing maps are treated as empty. */
export const snapshotContents = ({memory}: ActionFixture): Readonly<Record<string, Content>> =>
	Object.fromEntries([
		...memory.records
			.all()
			.map(
				({object: {name, labels, annotations, type}, payload}) =>
					[name, {labels, annotations, payload, more: type}] as const,
			),
		...memory.live.all().map(({name, value}) => [name, liveContent(value)] as const),
	]);

/** Returns the status in each record's payload. */
export const listPayloadStatuses = ({memory}: ActionFixture): readonly string[] =>
	memory.records.all().map(record => {
		const {release} = decodeRecord(record, {maxBytes: 1_000_000});
		return release === null ? 'unreadable' : (release.status ?? 'none');
	});
