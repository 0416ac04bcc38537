import {createRedactedLookup, type Redactor} from '../redact/types.ts';
import {isJsonEqual, type Mapping} from '../shared/json.ts';
import {formatValuePath, listLeaves, type ValuePath} from './paths.ts';

/** Before a render succeeds, a value with an ordinary name is known to be secret only if the one it replaces was. */
export const createSecretCheck = (
	redactor: Pick<Redactor, 'json' | 'fingerprint'>,
	...versions: readonly Mapping[]
): ((path: ValuePath) => boolean) => {
	const paths = new Set(
		versions.flatMap(values => {
			const redact = createRedactedLookup(redactor, values, ['config']);
			return listLeaves(values, true)
				.filter(({path, value}) => !isJsonEqual(redact(path, value), value))
				.map(({path}) => formatValuePath(path));
		}),
	);
	return path => paths.has(formatValuePath(path));
};

const minQuotedSecretLength = 4;

/** Helm's errors quote rejected values. The redactor alone misses short secrets and plain words in free text. */
export const maskQuotedSecrets = (
	message: string,
	redactor: Redactor,
	values: Mapping,
	previous: Mapping = {},
): string => {
	redactor.learnJson(values);
	const isSecret = createSecretCheck(redactor, values, previous);
	const secrets = listLeaves(values, true)
		.flatMap(({path, value}) => (typeof value === 'string' && isSecret(path) ? [value] : []))
		.filter(secret => secret.length >= minQuotedSecretLength)
		.toSorted((a, b) => b.length - a.length);
	let masked = message;
	for (const secret of secrets) {
		masked = masked.replaceAll(secret, (_match, start: number, text: string) =>
			/[\w/]/u.test(text.charAt(start - 1) + text.charAt(start + secret.length))
				? secret
				: redactor.fingerprint(secret),
		);
	}

	return masked;
};
