import {createHmac} from 'node:crypto';
import QuickLRU from 'quick-lru';
import type {Release} from '../helm/types.ts';
import type {JsonValue} from '../shared/json.ts';
import {stripControlCharacters, type SafeText} from '../shared/safe-text.ts';
import {
	collectSecretsAndNames,
	extractNestedSecrets,
	findSecretOnlyValues,
	listRenderedDocuments,
	type SecretsAndNames,
} from './collect-secrets.ts';
import {condenseCrdJson, condenseCrdYaml} from './crd-schemas.ts';
import {createRedactionEngine, splitAtDocumentMarkers} from './documents.ts';
import {createSecretIndex} from './known-values.ts';
import {createNameAllowlist, fingerprintPattern} from './plain-values.ts';
import {buildJsonTree} from './tree.ts';
import type {Redactor, RedactorUpdate} from './types.ts';
import {parseYamlTree} from './yaml-tree.ts';

/**
 * Memoizes recent results for inputs of up to `longest` UTF-16 code units. The UI redraws the same lines, and revisions
 * share most of their documents.
 */
const memoize =
	(cache: QuickLRU<string, string>, longest: number, compute: (text: string) => string) =>
	(text: string): string => {
		const result = cache.get(text) ?? compute(text);
		if (text.length <= longest) {
			cache.set(text, result);
		}

		return result;
	};

/** Lengths in hex digits. The longer ones are used only to resolve a collision. */
const fingerprintDigitCounts = [4, 6, 8, 16] as const;

/** The session's HMAC key, or a function that creates it on first use. */
type FingerprintKey = Uint8Array | (() => Uint8Array);

/**
 * Creates a function that fingerprints secrets with HMAC-SHA256, truncated to four hex digits.
 * A fingerprint cannot be brute-forced without the key and does not reveal the secret's length. A collision adds
 * digits, so equal fingerprints mean equal values.
 */
export const createFingerprinter = (
	key: FingerprintKey,
	onNew?: (secret: string) => void,
): ((secret: string) => string) => {
	const cache = new Map<string, string>();
	const digestsByPrefix = new Map<string, string>();
	return secret => {
		const cached = cache.get(secret);
		if (cached !== undefined) {
			return cached;
		}

		const digest = createHmac('sha256', typeof key === 'function' ? key() : key)
			.update(secret, 'utf8')
			.digest('hex');
		const length =
			fingerprintDigitCounts.find(count => (digestsByPrefix.get(digest.slice(0, count)) ?? digest) === digest) ??
			digest.length;
		const digits = digest.slice(0, length);
		digestsByPrefix.set(digits, digest);
		if (cache.size > 20_000) {
			cache.clear();
		}

		const fingerprint = `⟨#${digits}⟩`;
		cache.set(secret, fingerprint);
		onNew?.(secret);
		return fingerprint;
	};
};

/** Matches the lines that change in most resources with every upgrade: version labels, checksums and tagged images. */
const versionLinePattern =
	/( (?:app\.kubernetes\.io\/version|helm\.sh\/chart|chart|image|checksum\/[\w-]+): "?[-./:a-z]*?)(?:[\da-f]{64}|\d+\.\d[\d.]*)(?="?\n)/gu;
const taggedImagePattern = / image: "?([\w\-./:]+)"?\n/gu;

const toPathValueKey = (path: readonly string[], text: string): string => JSON.stringify([...path, text]);

/**
 * `key` is the session's random fingerprint key, at least 16 bytes. Tests and the demo pass a fixed key to keep
 * fingerprints stable.
 */
export const createRedactor = (key: FingerprintKey): Redactor => {
	const knownSecrets = createSecretIndex();
	const allowedNames = createNameAllowlist();
	let resolvedKey: Uint8Array | undefined;
	const getKey = (): Uint8Array => {
		resolvedKey ??= typeof key === 'function' ? key() : key;
		return resolvedKey;
	};

	const unsynced: RedactorUpdate[] = [];
	// Fingerprints are synced too, because their length depends on earlier collisions.
	const fingerprints = createFingerprinter(getKey, secret => {
		unsynced.push(['fingerprint', secret]);
	});
	const fingerprint = (secret: string): string => fingerprints(knownSecrets.canonical(secret));
	const textCache = new QuickLRU<string, string>({maxSize: 4000});
	const documentCache = new QuickLRU<string, string>({maxSize: 500});
	const cleanDocuments = new Set<string>();
	/** Redacted JSON, keyed by the original value and its path. */
	let jsonCache = new WeakMap<object, Map<string, JsonValue>>();
	/** Revisions of a release share most of their documents, and usually their chart's default values. */
	const scannedDocuments = new Set<string>();
	/** Documents that define no secret, with their versions blanked out. */
	const secretFreeDocuments = new Set<string>();
	const chartDefaults = new Map<string, Release['chartValues']>();
	const scannedObjects = new WeakSet<object>();

	/** Clears the caches, because a new secret or name can change earlier results. */
	const recordUpdate = (update: RedactorUpdate, isNew: boolean): void => {
		if (!isNew) {
			return;
		}

		unsynced.push(update);
		if (update[0] === 'secret' || update[0] === 'password') {
			cleanDocuments.clear();
		}

		textCache.clear();
		documentCache.clear();
		jsonCache = new WeakMap();
	};

	const harmlessValues = new Set<string>();
	const markHarmless = (text: string): void => {
		recordUpdate(['harmless', text], harmlessValues.size !== harmlessValues.add(text).size);
	};

	/** Values that are rendered only into Secrets, keyed by `toPathValueKey`. */
	const secretOnly = new Set<string>();
	const isSecretOnly = (path: readonly string[], text: string): boolean =>
		secretOnly.size > 0 && secretOnly.has(toPathValueKey(path, text));
	const addSecretOnly = (entry: string): void => {
		recordUpdate(['secretOnly', entry], secretOnly.size !== secretOnly.add(entry).size);
	};

	const engine = createRedactionEngine(
		{
			known: knownSecrets,
			kept: allowedNames,
			isSecretOnly,
			isKnownHarmless: text => harmlessValues.has(text),
			markHarmless,
		},
		fingerprint,
		cleanDocuments,
	);

	const keep = (name: string): void => {
		recordUpdate(['name', name], allowedNames.add(name));
	};

	const addSecret = (secret: string): void => {
		recordUpdate(['secret', secret], !fingerprintPattern.test(secret) && knownSecrets.add(secret));
	};

	const addPassword = (password: string): void => {
		recordUpdate(['password', password], knownSecrets.addPassword(password));
	};

	const learn = (value: string): void => {
		for (const secret of [value, ...extractNestedSecrets(value)]) {
			addSecret(secret);
		}
	};

	function addSecretsAndNames({secrets, passwords = [], names}: SecretsAndNames): void {
		for (const name of names) {
			keep(name);
		}

		for (const secret of secrets) {
			addSecret(secret);
		}

		for (const password of passwords) {
			addPassword(password);
		}
	}

	function learnDocument(document: string): void {
		const unversioned = document.replaceAll(versionLinePattern, '$1\0');
		const images = Array.from(document.matchAll(taggedImagePattern), match => match[1]!);
		if (secretFreeDocuments.has(unversioned)) {
			addSecretsAndNames({secrets: [], names: images});
			return;
		}

		const found = parseYamlTree(condenseCrdYaml(document).text).documents.map(tree =>
			collectSecretsAndNames(tree, allowedNames.has),
		);
		const secrets = found.flatMap(entry => entry.secrets);
		const names = found.flatMap(entry => entry.names);
		addSecretsAndNames({secrets, passwords: found.flatMap(entry => entry.passwords ?? []), names});
		if (secrets.length === 0 && images.every(image => names.includes(image))) {
			secretFreeDocuments.add(unversioned);
		}
	}

	function learnJson(value: JsonValue): void {
		const part = typeof value === 'object' ? value : null;
		if (part !== null && scannedObjects.has(part)) {
			return;
		}

		addSecretsAndNames(collectSecretsAndNames(buildJsonTree(condenseCrdJson(value)), allowedNames.has));
		if (part !== null) {
			scannedObjects.add(part);
		}
	}

	function learnRelease(release: Release): void {
		for (const name of [
			release.name,
			release.namespace,
			release.chart.name,
			...release.hooks.map(hook => hook.name),
		]) {
			if (name !== null) {
				keep(name);
			}
		}

		for (const document of listRenderedDocuments(release)) {
			if (!scannedDocuments.has(document)) {
				learnDocument(document);
				scannedDocuments.add(document);
			}
		}

		learnJson(release.config);
		const defaultsKey = JSON.stringify(release.chartValues);
		const chartValues = chartDefaults.get(defaultsKey) ?? release.chartValues;
		chartDefaults.set(defaultsKey, chartValues);
		learnJson(chartValues);
		for (const {path, text, isDistinctive} of findSecretOnlyValues(release, chartValues)) {
			addSecretOnly(toPathValueKey(path, text));
			if (isDistinctive) {
				addSecret(text);
			}
		}
	}

	const redactText = memoize(textCache, 4096, text => engine.text(stripControlCharacters(text)));
	const redactDocument = memoize(documentCache, 4_000_000, engine.yaml);

	function redactJsonCached(value: JsonValue, path: readonly string[]): JsonValue {
		if (typeof value !== 'object' || value === null) {
			return engine.json(value, path);
		}

		const pathKey = path.join('\n');
		const cached = jsonCache.get(value)?.get(pathKey);
		if (cached !== undefined) {
			return cached;
		}

		const result = engine.json(value, path);
		jsonCache.set(value, (jsonCache.get(value) ?? new Map<string, JsonValue>()).set(pathKey, result));
		return result;
	}

	return {
		learnRelease,
		learnJson,
		learn,
		keep,
		text: text => redactText(text) as SafeText,
		yaml: text =>
			splitAtDocumentMarkers(text)
				.map(document => redactDocument(document))
				.join(''),
		json: (value, path = []) => redactJsonCached(value, path),
		fingerprint,
		sync: {
			key: getKey,
			take: () => unsynced.splice(0),
			apply(updates) {
				const handlers = {
					secret: addSecret,
					password: addPassword,
					secretOnly: addSecretOnly,
					name: keep,
					harmless: markHarmless,
					fingerprint: fingerprints,
				};
				const {length} = unsynced;
				for (const [kind, value] of updates) {
					handlers[kind](value);
				}

				unsynced.length = length;
			},
		},
	};
};
