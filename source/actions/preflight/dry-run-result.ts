import type {HelmApplyMethod} from '../../drift/predict/apply-method.ts';
import {shortenRejectedValues} from '../../explain/error-text.ts';
import type {DryRunApplyResult} from '../../kubernetes/types.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import type {ResourceRejection} from '../plan/types.ts';

/** A field conflict reported by the API server. */
export type DryRunConflict = {readonly manager: string; readonly subresource: string | null; readonly path: string};

/**
 * The result of a server-side dry run for one resource.
 * `applied`: `value` is the resulting resource, with any conflicts forced. `refused`: the API server rejected it.
 * `not-tried`: the dry run was skipped, and `why` gives the reason.
 */
export type DryRunResult =
	| {readonly kind: 'applied'; readonly value: JsonValue; readonly conflicts: readonly DryRunConflict[]}
	| Extract<DryRunApplyResult, {kind: 'refused'}>
	| {readonly kind: 'not-tried'; readonly why: string};

/** A live hook resource and the result of a dry-run apply over it, which is null if no dry run was made. */
export type LiveHookResource = {readonly live: MaybeKnown<JsonValue>; readonly dryRunResult: DryRunResult | null};

/** API server errors about immutable fields, which apply to every apply method. */
const immutableErrorPattern =
	/field is immutable|is immutable (?:after|when)|may not be changed|updates to .* are forbidden|can not be less than|can't be changed|cannot be changed|immutable field/iu;

/** Admission sees the resulting resource, whichever request produced it and whatever status it answers with. */
const admissionErrorPattern = /admission webhook|failed calling webhook|ValidatingAdmissionPolicy/u;

/**
 * Predicts from a rejected server-side dry run whether Helm's write will fail. Returns null if the result is
 * inconclusive.
 * With server-side apply, Helm sends the same request. A client-side patch can produce a different resource, so only
 * policy, quota, webhook and immutable-field errors carry over. Client-side creation does not need the patch
 * permission.
 */
export const inferRejectionFromDryRun = (
	dryRunResult: DryRunResult | undefined,
	method: HelmApplyMethod,
	exists: boolean,
): ResourceRejection | null => {
	if (dryRunResult?.kind !== 'refused') {
		return null;
	}

	const {code, message, verb} = dryRunResult;
	const rejection: ResourceRejection = {
		code: 'refused',
		message: `The API server rejected the dry run: ${shortenRejectedValues(message)}`,
		...(immutableErrorPattern.test(message) && {isImmutable: true}),
	};
	if (method === 'csa' && code !== 'dry-run-forbidden' && admissionErrorPattern.test(message)) {
		// A webhook that cannot be called may be repaired by this very operation, before Helm reaches the resource.
		return message.includes('failed calling') ? {...rejection, code: 'may-be-refused'} : rejection;
	}

	if (code === 'forbidden' && verb !== null) {
		const denial = `You lack permission to ${verb}, and Helm uses your credentials: ${message}`;
		return method === 'ssa' || exists ? {code: 'may-not-write', message: denial} : null;
	}

	// A kind that is not served has its own blocker.
	const isRepeated = method === 'ssa' && !message.startsWith('no matches for kind');
	const isRejected = {
		'dry-run-forbidden': false,
		forbidden: true,
		// A CRD cannot drop a version in which objects may be stored, however it is written.
		invalid:
			method === 'ssa' ||
			message.includes('status.storedVersions') ||
			(exists ? immutableErrorPattern.test(message) : message.includes(' is invalid: ')),
		'not-found': isRepeated,
		other: isRepeated,
	}[code];
	return isRejected ? rejection : null;
};
