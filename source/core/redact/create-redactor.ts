import {createHash} from 'node:crypto';
import type {JsonValue, Release} from '../record/types.ts';
import {stripControl} from '../text/sanitise.ts';
import type {Shown} from '../text/shown.ts';
import {createCache} from './cache.ts';
import {collect, type Lesson} from './collect.ts';
import {documentsOf} from './documents.ts';
import {createFingerprints, type FingerprintKey} from './fingerprint.ts';
import {secretsInSecret} from './inner-secrets.ts';
import {createInner} from './inner.ts';
import {treeOfJson} from './json-tree.ts';
import {createKeptNames} from './kept-names.ts';
import {createKnownValues} from './known-values.ts';
import {fingerprintPattern} from './plain-values.ts';
import type {Redactor, RedactorUpdate} from './redactor.ts';
import {findSecretOnlyValues} from './secret-only-values.ts';
import {readYaml} from './yaml-tree.ts';

/** Identifies documents that were already scanned, since revisions of a release are mostly identical. */
const digestOf = (text: string): string => createHash('sha1').update(text).digest('base64');

const valueAtPath = (path: readonly string[], text: string): string => JSON.stringify([...path, text]);

/**
 * `key` is the session's random fingerprint key, at least 16 bytes. Tests and the demo pass a fixed key to keep
 * fingerprints stable.
 */
export const createRedactor = (key: FingerprintKey): Redactor => {
	const known = createKnownValues();
	const kept = createKeptNames();
	let resolvedKey: Uint8Array | undefined;
	const getKey = (): Uint8Array => {
		resolvedKey ??= typeof key === 'function' ? key() : key;
		return resolvedKey;
	};

	const unsynced: RedactorUpdate[] = [];
	// Fingerprints are synced too, because their length depends on earlier collisions.
	const fingerprints = createFingerprints(getKey, secret => {
		unsynced.push(['fingerprint', secret]);
	});
	const fingerprint = (secret: string): string => fingerprints(known.canonical(secret));
	const shown = createCache({count: 4000, longest: 4096});
	const documents = createCache({count: 500, longest: 4_000_000});
	/** Redacted JSON, keyed by the original value and its path. */
	let values = new WeakMap<object, Map<string, JsonValue>>();
	const seen = new Set<string>();
	const met = new WeakSet<object>();

	/** Clears the caches, because a new secret or name can change earlier results. */
	const recordUpdate = (update: RedactorUpdate, isNew: boolean): void => {
		if (!isNew) {
			return;
		}

		unsynced.push(update);
		shown.clear();
		documents.clear();
		values = new WeakMap();
	};

	const vouched = new Set<string>();
	const vouch = (text: string): void => {
		recordUpdate(['harmless', text], vouched.size !== vouched.add(text).size);
	};

	/** Values that are rendered only into Secrets, keyed by `toPathValueKey`. */
	const secretOnly = new Set<string>();
	const isSecretOnly = (path: readonly string[], text: string): boolean => secretOnly.size > 0 && secretOnly.has(valueAtPath(path, text));
	const addSecretOnly = (entry: string): void => {
		recordUpdate(['secretOnly', entry], secretOnly.size !== secretOnly.add(entry).size);
	};

	const inner = createInner({known, kept, isSecretOnly, isVouched: text => vouched.has(text), vouch}, fingerprint);

	const keep = (name: string): void => {
		recordUpdate(['name', name], kept.add(name));
	};

	const remember = (secret: string): void => {
		recordUpdate(['secret', secret], !fingerprintPattern.test(secret) && known.add(secret));
	};

	const learn = (value: string): void => {
		for (const secret of [value, ...secretsInSecret(value)]) {
			remember(secret);
		}
	};

	function take({secrets, names}: Lesson): void {
		for (const name of names) {
			keep(name);
		}

		for (const secret of secrets) {
			remember(secret);
		}
	}

	function learnDocument(document: string): void {
		const {documents: trees} = readYaml(document);
		for (const tree of trees) {
			take(collect(tree, kept.has));
		}
	}

	function learnYaml(text: string): void {
		for (const document of documentsOf(text)) {
			const digest = digestOf(document);
			if (seen.has(digest)) {
				continue;
			}

			learnDocument(document);
			seen.add(digest);
		}
	}

	function learnJson(value: JsonValue): void {
		const part = typeof value === 'object' ? value : null;
		if (part !== null && met.has(part)) {
			return;
		}

		take(collect(treeOfJson(value), kept.has));
		if (part !== null) {
			met.add(part);
		}
	}

	function learnRelease(release: Release): void {
		for (const name of [release.name, release.namespace, release.chart.name]) {
			if (name !== null) {
				keep(name);
			}
		}

		learnYaml(release.manifest);
		for (const hook of release.hooks) {
			keep(hook.name);
			learnYaml(hook.manifest);
		}

		learnJson(release.config);
		learnJson(release.chartValues);
		for (const {path, text, isDistinctive} of findSecretOnlyValues(release)) {
			addSecretOnly(valueAtPath(path, text));
			if (isDistinctive) {
				remember(text);
			}
		}
	}

	function yamlOf(text: string): string {
		let redacted = '';
		for (const document of documentsOf(text)) {
			redacted += documents.get(document, inner.yaml);
		}

		return redacted;
	}

	function jsonOf(value: JsonValue, path: readonly string[]): JsonValue {
		if (typeof value !== 'object' || value === null) {
			return inner.json(value, path);
		}

		const at = path.join('\n');
		const before = values.get(value)?.get(at);
		if (before !== undefined) {
			return before;
		}

		const made = inner.json(value, path);
		values.set(value, (values.get(value) ?? new Map<string, JsonValue>()).set(at, made));
		return made;
	}

	return {
		learnRelease,
		learnJson,
		learn,
		keep,
		text: text => shown.get(text, raw => inner.text(stripControl(raw))) as Shown,
		yaml: yamlOf,
		json: (value, path = []) => jsonOf(value, path),
		fingerprint,
		sync: {
			key: getKey,
			take: () => unsynced.splice(0),
			apply(updates) {
				const handlers = {secret: remember, secretOnly: addSecretOnly, name: keep, harmless: vouch, fingerprint: fingerprints};
				const {length} = unsynced;
				for (const [kind, value] of updates) {
					handlers[kind](value);
				}

				unsynced.length = length;
			},
		},
	};
};
