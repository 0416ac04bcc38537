import {textOfBase64} from './base64.ts';
import {isHidden} from './hide-value.ts';
import {pathInObject, type Place} from './place.ts';
import {isCoverText, isObjectName, isPort, isReference, isWordy} from './plain-values.ts';
import {harmlessName} from './random-tokens.ts';
import {nameClass, wordsOf, type NameClass} from './secret-names.ts';
import {leafAt, type Leaf} from './tree.ts';
import {wordList} from './word-list.ts';

/**
 * How to redact a scalar.
 * - `keep`: leave it unchanged.
 * - `sure`: mask only known secrets and recognizable token formats.
 * - `text`: scan it like any other text.
 * - `hide`: mask all of it. `secret` is the decoded value.
 */
type Verdict =
	| {readonly act: 'keep' | 'sure' | 'text'}
	| {readonly act: 'hide'; readonly secret: string; readonly why: 'data' | 'name'};

const keep: Verdict = {act: 'keep'};
const sure: Verdict = {act: 'sure'};
const asText: Verdict = {act: 'text'};

type Case = {
	readonly text: string;
	readonly kind: Leaf['kind'];
	readonly place: Place;
	readonly path: readonly string[];
	readonly key: string;
	readonly isKept: (name: string) => boolean;
};

/** Returns null to defer to the next rule. */
type Rule = (about: Case) => Verdict | null;

const nothing: Rule = ({text}) => text.trim() === '' || isCoverText(text) ? keep : null;

/** Top-level fields of a Secret that are not its content. */
const secretFields = wordList('apiVersion kind metadata type immutable status');

/** Masks all Secret data regardless of its key, including entries that ended up at the top level. */
const secretContent: Rule = ({text, place: {object}, path}) => {
	const [field] = path;
	return object === null || field === undefined || (field !== 'stringData' && (object.kind !== 'Secret' || secretFields.has(field))) ? null : {act: 'hide', secret: (field === 'stringData' ? null : textOfBase64(text)) ?? text, why: path.length > 1 || field === 'data' ? 'data' : 'name'};
};

const constant: Rule = ({kind}) => kind === 'other' ? keep : null;

const identityKeys = wordList('name namespace generateName uid resourceVersion selfLink creationTimestamp generation');

/** Keeps a resource's apiVersion, kind and identifying metadata. */
const identity: Rule = ({place: {object}, path, key}) => {
	const isIdentity = path.length === 1 ? key === 'apiVersion' || key === 'kind' : path.at(-2) === 'metadata' && identityKeys.has(key);
	return object !== null && isIdentity ? keep : null;
};

const labelMaps = wordList('labels matchLabels selector nodeSelector commonLabels podLabels extraLabels');

const label: Rule = ({path}) => !path.includes('annotations') && path.slice(0, -1).some(name => labelMaps.has(name)) ? sure : null;

const imageKeys = wordList('image imageID repository tag digest registry imageTag baseImage');

const image: Rule = ({text, key}) => imageKeys.has(key) && /^[\w\-.\/:@]+$/v.test(text) && !text.includes('://') ? keep : null;

const digestWords = wordList('checksum digest fingerprint revision uid resourceversion commit');

/** Recognizes a digest by the first or last word of its key, as in `checksum/secret` and `config.checksum`. */
const digest: Rule = ({text, key}) => {
	const words = wordsOf(key);
	const isNamedDigest = [words.at(0), words.at(-1)].some(word => digestWords.has(word ?? ''));
	return isNamedDigest && /^(?:sha\d{1,3}[\-:])?\p{ASCII_Hex_Digit}{6,128}$/v.test(text) ? sure : null;
};

const valueKeys = wordList('value Value default plain plaintext literal data content string raw');

/**
 * Derives a value's sensitivity from its key, its sibling `name`, the preceding flag, or the parent of a `value:` or
 * `key:` field.
 */
const classAt = ({path, beside, after, collected}: Place): NameClass => {
	const key = path.at(-1) ?? '';
	const above = path.at(-2) ?? '';
	const candidates = [beside ?? key, after?.includes('=') === false ? after : '', valueKeys.has(key) ? above : ''];
	const found = candidates.map(name => nameClass(name)).find(other => other !== 'none') ?? 'none';
	const isKeyOf = found === 'none' && key === 'key' && nameClass(`${above}.key`) === 'secret';
	return isKeyOf || (collected && (found === 'none' || found === 'weak')) ? 'ambiguous' : found;
};

/** Annotations such as `auth-secret: name` refer to a Secret by name. */
const isAnnotatedReference = ({text, path, key}: Case): boolean => path.includes('annotations') && /secrets?$/v.test(key) && /^[\w\-.\/]+$/v.test(text) && !/\d{4}/v.test(text);

/** A port number under a key such as `smtpPort`, or in a mapping such as `containerPorts`. */
export const isPortField = (text: string, {path, beside}: Place): boolean => isPort(text)
	&& [...path.slice(-2), beside ?? ''].some(key => /^ports?$/v.test(wordsOf(key).at(-1) ?? ''));

const isReadableName = (text: string): boolean => /^(?:[\-.0-9_a-z]+|[0-9A-Z_]+)$/v.test(text) && isWordy(text);

/** The name of a key in a Secret, recognized by the Secret reference around it. */
export const isSecretKeyName = (text: string, {path, parent}: Place): boolean => {
	const key = path.at(-1) ?? '';
	const above = path.at(-2) ?? '';
	if (key === 'key') {
		return above === 'secretKeyRef';
	}

	// Next to an access key, `secretKey` is the other half of an S3 credential.
	if (parent === null || nameClass(key) !== 'key-name' || !isReadableName(text) || parent.entries.some(([name]) => /^access.?key(?:.?id)?$/iv.test(name))) {
		return false;
	}

	return key.startsWith('existing') || /^(?:existing\w*Secret|secretKeys|\w*[Ss]ecretRef)$/v.test(above) || isObjectName(leafAt(parent, 'secretName') ?? '');
};

/** An item of a list such as `secrets: [etcd-client-cert]`, which charts use for Secrets to mount. */
const isListedSecretName = ({text, key, place}: Case): boolean => place.parent === null && wordsOf(key).at(-1) === 'secrets' && isObjectName(text) && isWordy(text);

const portOrName: Rule = about => isPortField(about.text, about.place) || isSecretKeyName(about.text, about.place) || isListedSecretName(about) ? sure : null;

const named: Rule = about => {
	const {text, place, isKept} = about;
	const isFlag = place.after !== null && /^--?[a-z][\w\-]*(?:[=].*)?$/isv.test(text);
	return !isFlag && isHidden(classAt(place), text, isKept) && !isAnnotatedReference(about) ? {act: 'hide', secret: text, why: 'name'} : null;
};

const number: Rule = ({kind}) => kind === 'number' ? sure : null;

const nameTails = wordList('name names id ids ref class host hostname zone region arn path namespace node domain');

/** A single token under a name, ID or digest key is not a secret just because it looks random. */
const identifier: Rule = ({text, key, place}) => {
	const name = place.beside ?? key;
	const isNamesName = nameTails.has(wordsOf(name).findLast(word => !/^\d/v.test(word)) ?? '');
	return /^[\w+\-.\/:=@]+$/v.test(text) && (isNamesName || harmlessName(name) || isReference(text)) ? sure : null;
};

/** The first matching rule wins. */
const rules: readonly Rule[] = [nothing, secretContent, constant, identity, label, image, digest, portOrName, named, number, identifier];

export const judge = ({text, kind}: Leaf, place: Place, isKept: (name: string) => boolean): Verdict => {
	const path = pathInObject(place);
	const about = {text, kind, place, path, key: path.at(-1) ?? place.path.at(-1) ?? '', isKept};
	for (const rule of rules) {
		const verdict = rule(about);
		if (verdict !== null) {
			return verdict;
		}
	}

	return asText;
};
