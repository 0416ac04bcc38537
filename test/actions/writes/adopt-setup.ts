/** An in-memory cluster with a release and extra resources, for testing adoption. */
import {executeAdopt, planAdopt} from '../../../source/actions/adopt/action.ts';
import {readAdoptSources} from '../../../source/actions/adopt/sources.ts';
import type {AdoptPlan} from '../../../source/actions/adopt/types.ts';
import type {WriteOutcome} from '../../../source/actions/execute/write-outcome.ts';
import type {Session} from '../../../source/session/types.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import type {Result} from '../../../source/shared/result.ts';
import {configMaps, ownershipAnnotations, type RevisionSpec} from '../plan/release.ts';
import {createActionFixture, type ActionFixture} from '../rollback/setup.ts';

const {signal} = new AbortController();

/** Release `web`. Both revisions list ConfigMap `web`; the deployed one also lists `mine`. */
export const webRevisions: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded', manifest: configMaps('web')},
	{revision: 2, status: 'deployed', manifest: configMaps('web', 'mine')},
];

/** Describes a revision of another release in the same namespace. */
export const otherRelease = (name: string, manifest: string, status = 'deployed'): RevisionSpec => ({
	// The UID is derived from the revision number, so the number must be unique.
	revision: 7,
	status,
	manifest,
	name: `sh.helm.release.v1.${name}.v7`,
	labels: {name},
	body: {name},
});

export type AdoptResourceSpec = {
	readonly name: string;
	readonly kind?: string;
	readonly apiVersion?: string;
	readonly metadata?: Readonly<Record<string, JsonValue>>;
	readonly rest?: Readonly<Record<string, JsonValue>>;
};

/** Builds a `managedFields` entry that owns `data.a`. */
export const buildManagedFields = (
	manager: string,
	operation: 'Apply' | 'Update' = 'Update',
	subresource: string | null = null,
): JsonValue => ({
	manager,
	operation,
	apiVersion: 'v1',
	fieldsType: 'FieldsV1',
	fieldsV1: {'f:data': {'f:a': {}}},
	...(subresource !== null && {subresource}),
});

export const ownedByWeb = {annotations: ownershipAnnotations, labels: {'app.kubernetes.io/managed-by': 'Helm'}};

/** Builds Helm ownership metadata for the named release. */
export const ownedBy = (name: string, namespace = 'shop') => ({
	annotations: {'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace},
	labels: {'app.kubernetes.io/managed-by': 'Helm'},
});

/** Creates a cluster with the resources of release `web` plus the given ones. */
export const createAdoptFixture = (
	objects: readonly AdoptResourceSpec[],
	revisions: readonly RevisionSpec[] = webRevisions,
): ActionFixture =>
	createActionFixture(revisions, {
		live: [
			{apiVersion: 'v1', kind: 'ConfigMap', name: 'web', metadata: ownedByWeb},
			{apiVersion: 'v1', kind: 'ConfigMap', name: 'mine', metadata: ownedByWeb},
			...objects.map(({apiVersion = 'v1', kind = 'ConfigMap', ...object}) => ({apiVersion, kind, ...object})),
		],
	});

export type AdoptTestOptions = {
	readonly name?: string;
	readonly objects?: readonly string[];
	readonly manifest?: string;
	readonly log?: string;
	readonly letGo?: boolean;
	readonly keep?: boolean;
	readonly acknowledge?: readonly string[];
};

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Wraps a session to serve the `manifest` and `log` strings as input files. */
const withFiles = (session: Session, {manifest, log}: AdoptTestOptions): Session => ({
	...session,
	files: {
		...session.files,
		readInput: async path => ({ok: true, value: bytes((path === 'manifest' ? manifest : log) ?? '')}),
	},
});

const readSources = async (session: Session, {name = 'web', objects = [], manifest, log}: AdoptTestOptions) =>
	drainSteps(
		readAdoptSources(
			session,
			{
				objects,
				manifest: manifest === undefined ? null : 'manifest',
				log: log === undefined ? null : 'log',
				release: name,
				namespace: 'shop',
			},
			signal,
		),
	);

/** An adoption plan and a function that runs it. */
export type ConfirmedAdoption = {
	readonly plan: AdoptPlan;
	readonly run: (session: Session) => Promise<Result<WriteOutcome>>;
};

/** Plans an adoption. */
export const confirmAdopt = async (session: Session, options: AdoptTestOptions): Promise<Result<ConfirmedAdoption>> => {
	const {name = 'web', letGo = false, keep = false, acknowledge = []} = options;
	const reading = withFiles(session, options);
	const sources = await readSources(reading, options);
	if (!sources.ok) {
		return sources;
	}

	const choice = {direction: letGo ? ('let-go' as const) : ('adopt' as const), keep, sources: sources.value};
	const plan = await drainSteps(planAdopt(reading, {namespace: 'shop', name, ...choice, acknowledge}, signal));
	return plan.ok
		? {
				ok: true,
				value: {
					plan: plan.value,
					run: async running => drainSteps(executeAdopt(running, {plan: plan.value, ...choice}, signal)),
				},
			}
		: plan;
};

/** Plans an adoption and throws if planning fails. */
export const getAdoptPlan = async (fixture: ActionFixture, options: AdoptTestOptions): Promise<AdoptPlan> => {
	const confirmed = await confirmAdopt(fixture.session, options);
	if (!confirmed.ok) {
		throw new Error(confirmed.problem.message);
	}

	return confirmed.value.plan;
};

/** Returns the current state of a live resource. */
export const getLiveResource = (
	{memory}: ActionFixture,
	name: string,
	kind = 'ConfigMap',
	apiVersion = 'v1',
): Readonly<Record<string, JsonValue>> =>
	memory.live.get({apiVersion, kind, namespace: 'shop', name}) as Readonly<Record<string, JsonValue>>;
