import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {HelmBinary} from '../helm/found.ts';
import {capitalize, joinWithAnd} from '../ledger/words.ts';
import {toolDisplayNames} from '../ownership/owner-words.ts';
import type {ExternalOwner} from '../ownership/types.ts';
import {hasConfiguredSettings} from './policy-for.ts';
import type {Policy, PolicyOperation, PolicySetting} from './policy.ts';
import {formatPolicySource} from './tell-source.ts';
import type {ReleasePolicies} from './types.ts';
import {describeZeroTimeout} from './zero-timeout.ts';

/** The subset of a plan's facts needed to build its policy notes. */
type PolicyFacts = {
	readonly release: {readonly name: string};
	readonly cluster: Pick<ClusterIdentity, 'context' | 'namespace'>;
	readonly helm: HelmBinary | null;
	readonly owners: readonly ExternalOwner[];
	readonly policy: Policy;
	readonly policies: ReleasePolicies;
};

/** Policies do not apply to releases managed by a tool such as Flux, which has its own Helm settings. */
const describeSkippedPolicy = (operation: PolicyOperation, {release, cluster, owners, policies}: PolicyFacts): readonly string[] => {
	if (owners.length === 0 || !hasConfiguredSettings(operation, {...cluster, name: release.name}, policies)) {
		return [];
	}

	const names = [...new Set(owners.map(({tool}) => toolDisplayNames[tool]))];
	const ownershipEvidence = owners.map(({mark, where}) => `${mark} in ${where}`);
	return [`The policy in ${policies.file ?? 'the config file'} does not apply: ${joinWithAnd(names)} manages this release (${joinWithAnd(ownershipEvidence)}) with its own Helm settings. Only built-in defaults and flags are used.`];
};

const isExplicitSetting = ({source}: PolicySetting<unknown>): boolean => source.kind !== 'built-in';

/** Wait strategies were added in Helm 4. Helm 3 always polls, like Helm 4's `legacy` strategy. */
const describeHelm3WaitFallback = ({wait}: Policy, helm: HelmBinary | null): readonly string[] => helm?.major === 3 && isExplicitSetting(wait) && wait.value === 'watcher'
	? [`Helm 3 does not support the watcher wait strategy (${formatPolicySource(wait.source)}). Using --wait instead, which polls like Helm 4's legacy strategy.`]
	: [];

const describeIgnoredWaitForJobs = ({wait, waitForJobs}: Policy): readonly string[] => waitForJobs.value && waitForJobs.source.kind !== 'flag' && wait.value === 'hookOnly'
	? [`Helm will not wait for Jobs as requested by ${formatPolicySource(waitForJobs.source)}: ${formatPolicySource(wait.source)} sets hookOnly, with which Helm silently ignores --wait-for-jobs.`]
	: [];

const toOptionalSentence = (clause: string | null): readonly string[] => clause === null ? [] : [`${capitalize(clause)}.`];

/** Warns about settings that do not apply, that Helm silently ignores, or that behave unexpectedly. */
export const buildPolicyNotes = (operation: PolicyOperation, facts: PolicyFacts): readonly string[] => [
	...describeSkippedPolicy(operation, facts),
	...toOptionalSentence(describeZeroTimeout(facts.policy, facts.helm)),
	...describeHelm3WaitFallback(facts.policy, facts.helm),
	...describeIgnoredWaitForJobs(facts.policy),
];
