/** Resolves scalar types like goyaml.v2, which Helm uses through sigs.k8s.io/yaml. */
import {readBinary} from './binary.ts';
import {readInteger} from './integer.ts';

/** `big` is an integer above int64, which is not allowed as a mapping key. */
export type ScalarType = 'string' | 'integer' | 'big' | 'float' | 'boolean' | 'null';

/** `digits` is set only for an integer that a JavaScript number may round, and holds its exact value. */
type Scalar = {readonly type: ScalarType; readonly value: string | number | boolean | null; readonly digits: string | null};

const scalar = (type: ScalarType, value: Scalar['value'], digits: string | null = null): Scalar => ({type, value, digits});

const words: ReadonlyMap<string, Scalar> = new Map([
	...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map(word => [word, scalar('boolean', true)] as const),
	...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map(word => [word, scalar('boolean', false)] as const),
	...['', '~', 'null', 'Null', 'NULL'].map(word => [word, scalar('null', null)] as const),
	...['.nan', '.NaN', '.NAN'].map(word => [word, scalar('float', NaN)] as const),
	...['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'].map(word => [word, scalar('float', Infinity)] as const),
	...['-.inf', '-.Inf', '-.INF'].map(word => [word, scalar('float', -Infinity)] as const),
]);

const float = /^[+\-]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[+\-]?\d+)?$/iv;

/** Also returns null on overflow: Go's parser rejects the number, so it stays a string. */
const readFloat = (text: string): Scalar | null => {
	const value = float.test(text) ? Number(text) : NaN;
	return Number.isFinite(value) ? scalar('float', value) : null;
};

const mostSafe = BigInt(Number.MAX_SAFE_INTEGER);
const mostSigned = (2n ** 63n) - 1n;

const readNumber = (text: string): Scalar | null => {
	if (/^(?:0|-?[1-9]\d{0,14})$/v.test(text)) {
		return scalar('integer', Number(text));
	}

	const integer = readInteger(text);
	if (integer === null) {
		return readFloat(text);
	}

	const value = Number(integer);
	// Kubernetes stores integers above int64 as floats, with the same loss of precision.
	return integer > mostSigned ? scalar('big', value) : scalar('integer', value, integer > mostSafe || integer < -mostSafe ? String(integer) : null);
};

/** Resolves the type of an unquoted, untagged scalar. */
export const resolvePlain = (text: string): Scalar => {
	const word = words.get(text);
	if (word !== undefined) {
		return word;
	}

	const first = text.charAt(0);
	const number = first === '.' ? readFloat(text.replaceAll(/(?<=\d)_(?=\d)/gv, '')) : (/[\d+\-]/v.test(first) ? readNumber(text.replaceAll('_', '')) : null);
	return number ?? scalar('string', text);
};

const core = 'tag:yaml.org,2002:';

const timestamp = /^\d{4}-\d{1,2}-\d{1,2}(?:[Tt]\d{1,2}:\d{1,2}:\d{1,2}(?:[,.]\d+)?(?:Z|[+\-]\d\d:\d\d)| \d{1,2}:\d{1,2}:\d{1,2}(?:[,.]\d+)?)?$/v;

const fitting: Readonly<Record<string, readonly ScalarType[]>> = {
	bool: ['boolean'],
	int: ['integer', 'big'],
	float: ['float', 'integer'],
	null: ['null'],
};

/**
 * A tagged scalar is resolved like a plain one, even if quoted, and must then match its tag. Unknown tags produce a
 * string.
 * Returns null on a mismatch, which Helm rejects.
 */
export const resolveTagged = (tag: string, text: string): Scalar | null => {
	const name = tag.startsWith(core) ? tag.slice(core.length) : '';
	if (name === 'binary') {
		const decoded = readBinary(text);
		return decoded === null ? null : scalar('string', decoded);
	}

	if (name === 'timestamp') {
		return timestamp.test(text) ? scalar('string', text) : null;
	}

	const types = Object.hasOwn(fitting, name) ? fitting[name]! : null;
	if (types === null) {
		return scalar('string', text);
	}

	const resolved = resolvePlain(text);
	return types.includes(resolved.type) ? (name === 'float' ? {...resolved, type: 'float'} : resolved) : null;
};
