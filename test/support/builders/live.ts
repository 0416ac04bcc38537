/** Builds drift and health facts from short descriptions of resources. */
import {computeMatchScore} from '../../../source/drift/match-score.ts';
import {summarizeDrift} from '../../../source/drift/object-state.ts';
import type {DriftChange, DriftState, ObjectDrift} from '../../../source/drift/types.ts';
import type {Health, HealthStatus} from '../../../source/health/types.ts';
import {toKnown} from '../../../source/shared/result.ts';
import type {Facts, LiveHook} from '../../../source/triage/types.ts';

/**
 * A drift state, optionally followed by a health status (default `ready`), such as `equal failed`. The states are
 * `equal`, `differs`, `missing`, `foreign`, `unlisted`, `unknown` (forbidden) and `unseen` (kind not in the dump).
 */
export type ResourceStateSpec = string;

/** The resources of each revision. The drift report covers the highest revision. */
export type LiveInput = Readonly<Record<number, readonly ResourceStateSpec[]>>;

/** Facts for a user who cannot read the resources. */
export const forbidden: Pick<Facts, 'drift' | 'health'> = {
	drift: {known: false, why: 'forbidden', verb: 'get deployments.apps'},
	health: {known: false, why: 'forbidden', verb: 'get deployments.apps'},
};

const buildHealth = (status: HealthStatus): Health => ({
	status,
	reason: status === 'ready' ? null : '0 of 1 replicas are ready',
	// Only `failed` resources have a pod.
	pods:
		status === 'failed'
			? [
					{
						name: 'web-abc',
						namespace: 'shop',
						phase: 'Running',
						status: 'failed',
						ready: false,
						restarts: 5,
						reason: 'container web crashes again and again (5 restarts)',
						container: 'web',
						started: true,
						previous: true,
					},
				]
			: [],
	podCount: null,
	events: [],
	log: [],
	logOf: null,
});

/** A field changed by kubectl patch, with the predicted outcome of the next upgrade. */
export const handEdit = (outcome: DriftChange['next']['upgrade']['outcome']): DriftChange => ({
	path: ['data', 'mode'],
	change: 'changed',
	before: 'blue',
	after: 'by-hand',
	blame: {
		manager: 'kubectl-patch',
		operation: 'Update',
		subresource: null,
		time: '2026-11-30T02:30:00Z',
		label: 'kubectl patch',
	},
	next: {upgrade: {outcome, reason: 'Because.'}, rollback: {outcome, reason: 'Because.'}},
});

/** Builds a Deployment named `web-<index>` in the described state. */
export const buildObject = (spec: ResourceStateSpec, index: number, changes?: readonly DriftChange[]): ObjectDrift => {
	const [stateName, health = 'ready'] = spec.split(' ') as [DriftState | 'unseen', HealthStatus?];
	const state = stateName === 'unseen' ? 'unknown' : stateName;
	const exists = state !== 'missing' && state !== 'unknown';
	return {
		address: `Deployment.apps/shop/web-${index}`,
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		namespace: 'shop',
		name: `web-${index}`,
		state,
		isUnsaved: stateName === 'unseen',
		why: stateName === 'unseen' ? 'There is no Deployment here at all.' : null,
		changes: changes ?? (state === 'differs' ? [handEdit('restored')] : []),
		folded: [],
		extras: [],
		warnings: [],
		method: 'local',
		health: exists ? buildHealth(health) : null,
		document: null,
		live: null,
	};
};

/** Builds the drift and health facts for the resources of a revision. */
export const buildLiveFacts = (
	revision: number,
	objects: readonly ObjectDrift[],
	others: LiveInput = {},
	hooks: readonly LiveHook[] = [],
): Pick<Facts, 'drift' | 'health'> => ({
	drift: toKnown({
		report: {
			release: {namespace: 'shop', name: 'web', revision, driver: 'secret'},
			method: 'local',
			rulesFile: null,
			rules: [],
			objects,
			summary: summarizeDrift(objects),
			unknown: objects
				.filter(({state, why}) => state === 'unknown' && why === null)
				.map(({address}) => ({what: address, verb: 'get Deployment'})),
		},
		scores: [
			computeMatchScore(revision, objects),
			...Object.entries(others).map(([other, spec]) =>
				computeMatchScore(
					Number(other),
					spec.map((stateName, index) => buildObject(stateName, index)),
				),
			),
		],
	}),
	health: toKnown({
		objects: objects.flatMap(({address, kind, name, health}) =>
			health === null ? [] : [{address, kind, name, health}],
		),
		hooks,
	}),
});

/** Builds the drift and health facts from resource descriptions. */
export const buildLive = (input: LiveInput, hooks: readonly LiveHook[] = []): Pick<Facts, 'drift' | 'health'> => {
	const newest = Math.max(...Object.keys(input).map(Number));
	const {[newest]: own = [], ...others} = input;
	return buildLiveFacts(
		newest,
		own.map((spec, index) => buildObject(spec, index)),
		others,
		hooks,
	);
};
