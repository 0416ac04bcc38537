import type {WriteMethod} from '../../drift/next/types.ts';
import type {ObjectRefusal} from '../types.ts';
import type {TriedWrite} from './tried.ts';

type Refused = Extract<TriedWrite, {readonly kind: 'refused'}>;

/** API server errors about immutable fields, which apply to every apply method. */
const immutable = /field is immutable|is immutable (?:after|when)|may not be changed|updates to .* are forbidden|can not be less than|can't be changed|cannot be changed|immutable field/iv;

const missing = ({message, verb}: Refused): ObjectRefusal => ({code: 'may-not-write', message: `You lack permission to ${verb!}, and Helm uses your credentials: ${message}`});

const refused = ({message}: Refused): ObjectRefusal => ({code: 'refused', message: `The API server rejected the dry run: ${message}`});

/**
 * Predicts from a rejected server-side dry run whether Helm's write will fail. Returns null if the result is
 * inconclusive.
 * With server-side apply, Helm sends the same request. A client-side patch can produce a different resource, so only
 * policy, quota, webhook and immutable-field errors carry over. Client-side creation does not need the patch
 * permission.
 */
export const refusalByServer = (tried: TriedWrite | undefined, method: WriteMethod, exists: boolean): ObjectRefusal | null => {
	if (tried?.kind !== 'refused') {
		return null;
	}

	const {code, message, verb} = tried;
	switch (code) {
		case 'dry-run-forbidden': {
			return null;
		}

		case 'forbidden': {
			if (verb !== null) {
				return method === 'ssa' || exists ? missing(tried) : null;
			}

			return refused(tried);
		}

		case 'invalid': {
			return method === 'ssa' || (exists ? immutable.test(message) : message.includes(' is invalid: ')) ? refused(tried) : null;
		}

		case 'not-found':
		case 'other': {
			// A kind that is not served has its own blocker.
			return method === 'ssa' && !message.startsWith('no matches for kind') ? refused(tried) : null;
		}
	}
};
