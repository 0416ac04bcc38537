import type {PolicyOperation} from '../../config/policy.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {sequencingKeys} from '../../sequence/annotations.ts';
import type {Session} from '../../session/types.ts';
import {formatCount} from '../../shared/format.ts';
import type {Blocker} from '../plan/blocker.ts';
import {findStoredRelease, getOperation, type ApplyCheck, type ApplyFacts} from './apply-facts.ts';

type SequencingFacts = Pick<ApplyFacts, 'helm' | 'policy' | 'history'> & Partial<Pick<ApplyFacts, 'to' | 'target'>>;

const hasGroupDependencies = ({annotations}: ManifestDocument): boolean =>
	Object.hasOwn(annotations, sequencingKeys.groupDependencies);

const findSequencedRevision = ({history, to}: SequencingFacts): number | null =>
	[to ?? null, history.helmView.last].find(revision => findStoredRelease(history, revision)?.sequenced) ?? null;

const usesSequencing = (facts: SequencingFacts): boolean =>
	findSequencedRevision(facts) !== null ||
	facts.policy.wait.value === 'ordered' ||
	(facts.target ?? []).some(document => hasGroupDependencies(document));

/**
 * Asks Helm whether it has the flags of HIP-0025, which its version does not reveal. If it does, `ordered` becomes the
 * default wait strategy. Ordinary releases do not pay for the extra Helm process.
 */
export const detectSequencing = async <T extends SequencingFacts>(
	session: Pick<Session, 'helm'>,
	facts: T,
	operation: PolicyOperation,
	signal: AbortSignal,
): Promise<T> => {
	const {helm, policy, history, to = null} = facts;
	if (helm === null || !usesSequencing(facts)) {
		return facts;
	}

	const help = (await session.helm?.help?.(operation === 'install' ? 'upgrade' : operation, signal)) ?? '';
	const orderedWait = /^\s*--wait[ =[].*\bordered\b/mu.test(help);
	// A rollback is sequenced only if its target was.
	const isSequenced = operation !== 'rollback' || findStoredRelease(history, to)?.sequenced === true;
	return {
		...facts,
		helm: {...helm, orderedWait, readinessTimeout: /^\s*--readiness-timeout\b/mu.test(help)},
		policy:
			orderedWait && isSequenced && policy.wait.source.kind === 'built-in'
				? {...policy, wait: {...policy.wait, value: 'ordered'}}
				: policy,
	};
};

/** Warns that Helm will ignore the order. A sequencing Helm always rolls back as the target was deployed. */
export const checkOrderPreserved = (facts: SequencingFacts, operation: PolicyOperation): readonly Blocker[] => {
	const isSupported = facts.helm?.orderedWait === true;
	const wait = facts.policy.wait.value;
	if (!usesSequencing(facts) || (isSupported && (wait === 'ordered' || operation === 'rollback'))) {
		return [];
	}

	const revision = findSequencedRevision(facts);
	const effect = `all resources are ${operation === 'uninstall' ? 'deleted' : 'applied'} at once`;
	const summary = `Helm ignores the order of the batches: ${effect}.`;
	const message =
		(revision === null ? '' : `Revision ${revision} was deployed in batches (HIP-0025). `) +
		(isSupported ? `The wait strategy is ${wait}` : 'This Helm does not support --wait=ordered') +
		`, so the order is lost: ${effect}.` +
		(isSupported ? '' : ' To keep it, choose a build that does with --helm PATH.');
	return [{code: 'helm-drops-sequence', message, summary, ...(isSupported && {remedy: 'wait-ordered'})}];
};

/** A released Helm sends the two-slash annotation and fails after it has created a revision. */
export const checkSequencingPreserved: ApplyCheck = facts => {
	const documents = [...facts.target, ...(facts.policy.noHooks.value ? [] : facts.hooks)];
	const [first, ...others] = documents.filter(document => hasGroupDependencies(document));
	const warnings = checkOrderPreserved(facts, getOperation(facts));
	if (first === undefined || facts.helm?.orderedWait === true) {
		return warnings;
	}

	const message =
		`The API server would reject ${first.kind}/${first.name}` +
		(others.length === 0 ? '' : ` and ${formatCount(others.length, 'other resource')}`) +
		`: ${sequencingKeys.groupDependencies} is not a valid annotation key, and this Helm does not strip it. ` +
		'Choose a build that supports --wait=ordered with --helm PATH, or upgrade to a chart without the annotation.';
	return [{code: 'sequence-annotation', message}, ...warnings];
};
