import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {HelmFound} from '../helm/found.ts';
import {capital, joinAnd} from '../ledger/words.ts';
import {ownerNames} from '../ownership/owner-words.ts';
import type {Owner} from '../ownership/types.ts';
import {settlesAny} from './policy-for.ts';
import type {Policy, PolicyOperation, Setting} from './policy.ts';
import {tellSource} from './tell-source.ts';
import type {ReleasePolicies} from './types.ts';
import {zeroTimeout} from './zero-timeout.ts';

/** The subset of a plan's facts needed to build its policy notes. */
type PolicyFacts = {
	readonly release: {readonly name: string};
	readonly cluster: Pick<ClusterIdentity, 'context' | 'namespace'>;
	readonly helm: HelmFound | null;
	readonly owners: readonly Owner[];
	readonly policy: Policy;
	readonly policies: ReleasePolicies;
};

/** Policies do not apply to releases managed by a tool such as Flux, which has its own Helm settings. */
const notApplied = (operation: PolicyOperation, {release, cluster, owners, policies}: PolicyFacts): readonly string[] => {
	if (owners.length === 0 || !settlesAny(operation, {...cluster, name: release.name}, policies)) {
		return [];
	}

	const names = [...new Set(owners.map(({tool}) => ownerNames[tool]))];
	const marks = owners.map(({mark, where}) => `${mark} in ${where}`);
	return [`The policy in ${policies.file ?? 'the config file'} does not apply: ${joinAnd(names)} manages this release (${joinAnd(marks)}) with its own Helm settings. Only built-in defaults and flags are used.`];
};

const isGiven = ({source}: Setting<unknown>): boolean => source.kind !== 'built-in';

/** Wait strategies were added in Helm 4. Helm 3 always polls, like Helm 4's `legacy` strategy. */
const translated = ({wait}: Policy, helm: HelmFound | null): readonly string[] => helm?.major === 3 && isGiven(wait) && wait.value === 'watcher'
	? [`Helm 3 does not support the watcher wait strategy (${tellSource(wait.source)}). Using --wait instead, which polls like Helm 4's legacy strategy.`]
	: [];

const jobsDropped = ({wait, waitForJobs}: Policy): readonly string[] => waitForJobs.value && waitForJobs.source.kind !== 'flag' && wait.value === 'hookOnly'
	? [`Helm will not wait for Jobs as requested by ${tellSource(waitForJobs.source)}: ${tellSource(wait.source)} sets hookOnly, with which Helm silently ignores --wait-for-jobs.`]
	: [];

const sentences = (words: string | null): readonly string[] => words === null ? [] : [`${capital(words)}.`];

/** Warns about settings that do not apply, that Helm silently ignores, or that behave unexpectedly. */
export const policyNotes = (operation: PolicyOperation, facts: PolicyFacts): readonly string[] => [
	...notApplied(operation, facts),
	...sentences(zeroTimeout(facts.policy, facts.helm)),
	...translated(facts.policy, facts.helm),
	...jobsDropped(facts.policy),
];
