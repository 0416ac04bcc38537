import {
	decodeBase64Text,
	hasOnlyPlainWords,
	isAlreadyMasked,
	isPlaceholderOrReference,
	isPortNumber,
	looksLikeResourceName,
} from './plain-values.ts';
import {isDigestOrIdKey} from './random-tokens.ts';
import {shouldMaskValue} from './redact-yaml.ts';
import {getKeySensitivity, parseWordSet, splitKeyIntoWords, type KeySensitivity} from './secret-names.ts';
import {getPathInResource, getScalarText, type NodeLocation, type ScalarNode} from './tree.ts';

/**
 * How to redact a scalar.
 * - `keep`: leave it unchanged.
 * - `definite`: mask only known secrets and recognizable token formats.
 * - `text`: scan it like any other text.
 * - `hide`: mask all of it. `secret` is the decoded value.
 */
type RedactionDecision =
	| {readonly act: 'keep' | 'definite' | 'text'}
	| {readonly act: 'hide'; readonly secret: string; readonly why: 'data' | 'name'};

const keepDecision: RedactionDecision = {act: 'keep'};
const definiteSecretsOnlyDecision: RedactionDecision = {act: 'definite'};
const scanTextDecision: RedactionDecision = {act: 'text'};

type ScalarContext = {
	readonly text: string;
	readonly kind: ScalarNode['kind'];
	readonly location: NodeLocation;
	readonly path: readonly string[];
	readonly key: string;
	readonly isKept: (name: string) => boolean;
};

/** Returns null to defer to the next rule. */
type RedactionRule = (context: ScalarContext) => RedactionDecision | null;

const emptyOrMaskedRule: RedactionRule = ({text}) =>
	text.trim() === '' || isAlreadyMasked(text) ? keepDecision : null;

/** Top-level fields of a Secret that are not its content. */
const secretNonDataFields = parseWordSet('apiVersion kind metadata type immutable status');

/** Masks all Secret data regardless of its key, including entries that ended up at the top level. */
const secretDataRule: RedactionRule = ({text, location: {object}, path}) => {
	const [field] = path;
	return object === null ||
		field === undefined ||
		(field !== 'stringData' && (object.kind !== 'Secret' || secretNonDataFields.has(field)))
		? null
		: {
				act: 'hide',
				secret: (field === 'stringData' ? null : decodeBase64Text(text)) ?? text,
				why: path.length > 1 || field === 'data' ? 'data' : 'name',
			};
};

const booleanOrNullRule: RedactionRule = ({kind}) => (kind === 'other' ? keepDecision : null);

const identityMetadataKeys = parseWordSet(
	'name namespace generateName uid resourceVersion selfLink creationTimestamp generation',
);

/** Keeps a resource's apiVersion, kind and identifying metadata. */
const resourceIdentityRule: RedactionRule = ({location: {object}, path, key}) => {
	const isIdentity =
		path.length === 1
			? key === 'apiVersion' || key === 'kind'
			: path.at(-2) === 'metadata' && identityMetadataKeys.has(key);
	return object !== null && isIdentity ? keepDecision : null;
};

const labelMapKeys = parseWordSet('labels matchLabels selector nodeSelector commonLabels podLabels extraLabels');

const labelValueRule: RedactionRule = ({path}) =>
	!path.includes('annotations') && path.slice(0, -1).some(name => labelMapKeys.has(name))
		? definiteSecretsOnlyDecision
		: null;

const imageReferenceKeys = parseWordSet('image imageID repository tag digest registry imageTag baseImage');

const imageReferenceRule: RedactionRule = ({text, key}) =>
	imageReferenceKeys.has(key) && /^[\w\-./:@]+$/u.test(text) && !text.includes('://') ? keepDecision : null;

const digestWords = parseWordSet('checksum digest fingerprint revision uid resourceversion commit');

/** Recognizes a digest by the first or last word of its key, as in `checksum/secret` and `config.checksum`. */
const digestValueRule: RedactionRule = ({text, key}) => {
	const words = splitKeyIntoWords(key);
	const isNamedDigest = [words.at(0), words.at(-1)].some(word => digestWords.has(word ?? ''));
	return isNamedDigest && /^(?:sha\d{1,3}[-:])?\p{ASCII_Hex_Digit}{6,128}$/u.test(text)
		? definiteSecretsOnlyDecision
		: null;
};

const genericValueKeys = parseWordSet('value Value default plain plaintext literal data content string raw');

/**
 * Derives a value's sensitivity from its key, its sibling `name`, the preceding flag, or the parent of a `value:` or
 * `key:` field.
 */
const getLocationSensitivity = ({
	path,
	beside: siblingName,
	after: precedingFlag,
	collected: isInSecretCollection,
}: NodeLocation): KeySensitivity => {
	const key = path.at(-1) ?? '';
	const parentKey = path.at(-2) ?? '';
	const candidates = [
		siblingName ?? key,
		precedingFlag?.includes('=') === false ? precedingFlag : '',
		genericValueKeys.has(key) ? parentKey : '',
	];
	const sensitivity = candidates.map(name => getKeySensitivity(name)).find(other => other !== 'none') ?? 'none';
	const isSensitiveKeyField =
		sensitivity === 'none' && key === 'key' && getKeySensitivity(`${parentKey}.key`) === 'secret';
	return isSensitiveKeyField || (isInSecretCollection && (sensitivity === 'none' || sensitivity === 'weak'))
		? 'ambiguous'
		: sensitivity;
};

/** Annotations such as `auth-secret: name` refer to a Secret by name. */
const isSecretNameAnnotation = ({text, path, key}: ScalarContext): boolean =>
	path.includes('annotations') && /secrets?$/u.test(key) && /^[\w\-./]+$/u.test(text) && !/\d{4}/u.test(text);

/** A port number under a key such as `smtpPort`, or in a mapping such as `containerPorts`. */
export const isPortField = (text: string, {path, beside: siblingName}: NodeLocation): boolean =>
	isPortNumber(text) &&
	[...path.slice(-2), siblingName ?? ''].some(key => /^ports?$/u.test(splitKeyIntoWords(key).at(-1) ?? ''));

const isReadableName = (text: string): boolean =>
	/^(?:[-.0-9_a-z]+|[0-9A-Z_]+)$/u.test(text) && hasOnlyPlainWords(text);

/** The name of a key in a Secret, recognized by the Secret reference around it. */
export const isSecretKeyName = (text: string, {path, parent}: NodeLocation): boolean => {
	const key = path.at(-1) ?? '';
	const parentKey = path.at(-2) ?? '';
	if (key === 'key') {
		return parentKey === 'secretKeyRef';
	}

	// Next to an access key, `secretKey` is the other half of an S3 credential.
	if (
		parent === null ||
		getKeySensitivity(key) !== 'key-name' ||
		!isReadableName(text) ||
		parent.entries.some(([name]) => /^access.?key(?:.?id)?$/iu.test(name))
	) {
		return false;
	}

	return (
		key.startsWith('existing') ||
		/^(?:existing\w*Secret|secretKeys|\w*[Ss]ecretRef)$/u.test(parentKey) ||
		looksLikeResourceName(getScalarText(parent, 'secretName') ?? '')
	);
};

/** An item of a list such as `secrets: [etcd-client-cert]`, which charts use for Secrets to mount. */
const isListedSecretName = ({text, key, location}: ScalarContext): boolean =>
	location.parent === null &&
	splitKeyIntoWords(key).at(-1) === 'secrets' &&
	looksLikeResourceName(text) &&
	hasOnlyPlainWords(text);

const portOrSecretNameRule: RedactionRule = context =>
	isPortField(context.text, context.location) ||
	isSecretKeyName(context.text, context.location) ||
	isListedSecretName(context)
		? definiteSecretsOnlyDecision
		: null;

const sensitiveKeyRule: RedactionRule = context => {
	const {text, location, isKept: isAllowlisted} = context;
	const isFlag = location.after !== null && /^--?[a-z][\w-]*(?:[=].*)?$/isu.test(text);
	return !isFlag &&
		shouldMaskValue(getLocationSensitivity(location), text, isAllowlisted) &&
		!isSecretNameAnnotation(context)
		? {act: 'hide', secret: text, why: 'name'}
		: null;
};

const numericValueRule: RedactionRule = ({kind}) => (kind === 'number' ? definiteSecretsOnlyDecision : null);

const identifierKeySuffixes = parseWordSet(
	'name names id ids ref class host hostname zone region arn path namespace node domain',
);

/** A single token under a name, ID or digest key is not a secret just because it looks random. */
const identifierValueRule: RedactionRule = ({text, key, location}) => {
	const name = location.beside ?? key;
	const isIdentifierKey = identifierKeySuffixes.has(
		splitKeyIntoWords(name).findLast(word => !/^\d/u.test(word)) ?? '',
	);
	return /^[\w+\-./:=@]+$/u.test(text) && (isIdentifierKey || isDigestOrIdKey(name) || isPlaceholderOrReference(text))
		? definiteSecretsOnlyDecision
		: null;
};

/** The first matching rule wins. */
const redactionRules: readonly RedactionRule[] = [
	emptyOrMaskedRule,
	secretDataRule,
	booleanOrNullRule,
	resourceIdentityRule,
	labelValueRule,
	imageReferenceRule,
	digestValueRule,
	portOrSecretNameRule,
	sensitiveKeyRule,
	numericValueRule,
	identifierValueRule,
];

export const decideRedaction = (
	{text, kind}: ScalarNode,
	location: NodeLocation,
	isAllowlisted: (name: string) => boolean,
): RedactionDecision => {
	const path = getPathInResource(location);
	const context = {text, kind, location, path, key: path.at(-1) ?? location.path.at(-1) ?? '', isKept: isAllowlisted};
	for (const rule of redactionRules) {
		const decision = rule(context);
		if (decision !== null) {
			return decision;
		}
	}

	return scanTextDecision;
};
