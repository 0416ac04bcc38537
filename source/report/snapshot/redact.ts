/**
 * Replaces secrets with placeholders that triage can still compare.
 *
 * The redactor decides what is secret. Its fingerprints are meant for display: they ignore whitespace and encoding, and
 * are not valid Secret data. A placeholder is an HMAC of the exact value, under a random key that is never saved.
 */
import {Buffer} from 'node:buffer';
import {createHmac} from 'node:crypto';
import {redactLogLines} from '../../kubernetes/log-lines.ts';
import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import {splitManifest} from '../../manifest/split.ts';
import {splitAtDocumentMarkers} from '../../redact/documents.ts';
import {decodeBase64Text, fingerprintPattern, isAlreadyMasked} from '../../redact/plain-values.ts';
import type {Redactor} from '../../redact/types.ts';
import {parseReleaseJson} from '../../release/record/decode-payload.ts';
import {foldKeyCase} from '../../release/record/schema.ts';
import {formatSavedValidity, readValidity} from '../../shared/certificates.ts';
import {
	asMapping,
	getStringField,
	isJsonEqual,
	isList,
	isMapping,
	parseJson,
	type JsonValue,
	type Mapping,
} from '../../shared/json.ts';
import {printYaml} from '../../shared/print-yaml.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {summarizeTemplates} from '../../values/inspect-chart.ts';
import {summaryTemplateName} from '../../values/subcharts.ts';
import type {Exchange, Snapshot} from './archive.ts';

export const placeholderPattern = /[\da-f]{32}-redacted/giu;

const fingerprintsPattern = new RegExp(fingerprintPattern.source, 'gu');
const digestPattern = /\b[\da-f]{32,128}\b/gu;
const checksumKeyPattern = /checksum|hash|sha256|secret/iu;

/** Base64 of gzip or zip, which the redactor cannot look into. Rancher stores whole objects this way. */
const compressedPattern = /(?:H4sI|SDRzS|UEsDB)[\w+/=-]{16,}(?:\s*\n\s*[\w+/=]+$)*/gmu;

/** Triage needs to know whether a template generates values. */
const templateFunctionPattern =
	/\b(?:rand(?:AlphaNum|Alpha|Numeric|Ascii|Bytes)|uuidv4|lookup|(?:include|template)(?= ))\b/gu;

const toBase64 = (text: string): string => Buffer.from(text).toString('base64');

const mapValues = (value: Mapping, map: (item: JsonValue, key: string) => JsonValue): Mapping =>
	Object.fromEntries(Object.entries(value).map(([key, item]) => [key, map(item, key)]));

class SnapshotRedactor {
	readonly documents = new Map<string, string>();
	readonly #redactor: Redactor;
	/** The secret behind each fingerprint, so that it gets the same placeholder inside a longer text. */
	readonly #secrets = new Map<string, string>();
	/** A checksum of a Secret would let a reader test guesses. */
	readonly #checksums = new Set<string>();
	readonly #originals = new Map<string, string>();

	constructor(redactor: Redactor) {
		this.#redactor = redactor;
	}

	text(text: string): string {
		return this.#replaceFingerprints(this.#redactor.text(text));
	}

	json<T extends JsonValue>(value: T, path: readonly string[] = []): T {
		this.#redactor.learnJson(value);
		return this.#merge(value, this.#redactor.json(value, path), '', '') as T;
	}

	/** Helm's own labels identify the record, and must survive a Secret whose value is `deployed`. */
	metadata(object: StoredObject): StoredObject {
		const {labels, annotations} = this.json({labels: object.labels, annotations: object.annotations});
		const helmLabels = Object.entries(object.labels).filter(([key]) =>
			/^(?:name|owner|status|version)$/iu.test(key),
		);
		return {...object, annotations, labels: {...labels, ...Object.fromEntries(helmLabels)}};
	}

	/** Go matches keys in any case. A part with an unexpected type cannot be inspected, so it is dropped. */
	release(value: JsonValue, path = '', root = value): JsonValue {
		switch (path) {
			case '':
			case '.info':
			case '.chart':
			case '.hooks[]': {
				return isMapping(value)
					? mapValues(value, (item, key) => this.release(item, `${path}.${foldKeyCase(key)}`, root))
					: null;
			}

			case '.hooks': {
				return isList(value) ? value.map(hook => this.release(hook, '.hooks[]')) : null;
			}

			case '.manifest':
			case '.hooks[].manifest': {
				return typeof value === 'string' ? this.#manifest(value) : null;
			}

			case '.chart.templates': {
				return isList(value) ? this.#templates(value, root) : null;
			}

			case '.chart.files': {
				return isList(value) ? value.map(file => this.#chartFile(file)) : null;
			}

			case '.chart.schema': {
				return null;
			}

			case '.info.status': {
				return typeof value === 'string' ? value : null;
			}

			default: {
				return this.json(value, path.split('.').slice(-1));
			}
		}
	}

	#hash(text: string): string {
		return createHmac('sha512', this.#redactor.sync.key()).update(text).digest('hex');
	}

	/** Upper case marks a value that could be generated, which the check for regenerated passwords relies on. */
	#placeholder(secret: string): string {
		const placeholder = `${this.#hash(secret).slice(0, 32)}-redacted`;
		return /^[\w+/=-]{8,}$/u.test(secret) && /[A-Z]/u.test(secret) ? placeholder.toUpperCase() : placeholder;
	}

	#replaceFingerprints(text: string): string {
		return text
			.replaceAll(compressedPattern, data => this.#placeholder(data))
			.replaceAll(digestPattern, digest =>
				this.#checksums.has(digest) ? this.#hash(digest).slice(0, digest.length) : digest,
			)
			.replaceAll(fingerprintsPattern, fingerprint =>
				this.#placeholder(this.#secrets.get(fingerprint) ?? fingerprint),
			);
	}

	/** Keeps the base64 layer, so that `data` still matches `stringData` and the values. */
	#replaceSecret(secret: string, fingerprint: string): string {
		const decoded = decodeBase64Text(secret);
		if (decoded !== null && this.#redactor.fingerprint(decoded) === fingerprint) {
			return toBase64(this.#replaceSecret(decoded, fingerprint));
		}

		this.#secrets.set(fingerprint, secret.trim());
		const validity = readValidity(secret);
		if (validity !== null) {
			return `${this.#placeholder(secret)} ${formatSavedValidity(validity)}\n`;
		}

		// The same check skips files, URLs and salted hashes. A line break marks them.
		return this.#placeholder(secret) + (/\n|:\/\/|\$2[aby]\$/u.test(secret) ? '\n' : '');
	}

	#replaceScalar(original: string, masked: string, key: string, parent: string): string {
		if (parent === 'binaryData') {
			return toBase64(this.#placeholder(original.replaceAll(/\s/gu, '')));
		}

		if (checksumKeyPattern.test(key)) {
			for (const digest of original.match(digestPattern) ?? []) {
				this.#checksums.add(digest);
			}
		}

		const embedded = parent === 'annotations' && original.startsWith('{') ? parseJson(original) : null;
		if (isMapping(embedded) && 'kind' in embedded) {
			return JSON.stringify(this.json(embedded));
		}

		if (masked !== original && isAlreadyMasked(masked)) {
			return this.#replaceSecret(original, masked);
		}

		const replaced = this.#replaceFingerprints(masked);
		if (replaced === original) {
			return original;
		}

		// Two texts may differ only in how a secret inside them is encoded.
		const first = this.#originals.get(replaced) ?? original;
		this.#originals.set(replaced, first);
		return first === original ? replaced : `${replaced} ${this.#placeholder(original)}`;
	}

	/** Some charts use tokens as keys. Field names are left alone, even if a Secret has the same value. */
	#replaceKey(key: string): string {
		if (key.startsWith('f:')) {
			return `f:${this.#replaceKey(key.slice(2))}`;
		}

		return key.length >= 8 && /\d/u.test(key) ? this.text(key) : key;
	}

	#merge(original: JsonValue, masked: JsonValue, key: string, parent: string): JsonValue {
		if (typeof masked === 'string') {
			return this.#replaceScalar(
				typeof original === 'string' ? original : JSON.stringify(original),
				masked,
				key,
				parent,
			);
		}

		if (isList(masked) && isList(original)) {
			return masked.map((item, index) => this.#merge(original[index]!, item, key, parent));
		}

		if (!isMapping(masked) || !isMapping(original)) {
			return masked;
		}

		const variable = original['name'];
		return Object.fromEntries(
			Object.entries(masked).map(([name, item]) => [
				this.#replaceKey(name),
				this.#merge(
					original[name]!,
					item,
					name === 'value' && typeof variable === 'string' ? variable : name,
					key,
				),
			]),
		);
	}

	#manifest(manifest: string): string {
		return splitAtDocumentMarkers(manifest)
			.map(text => {
				const redacted = this.documents.get(text) ?? this.#document(text);
				this.documents.set(text, redacted);
				return redacted;
			})
			.join('');
	}

	/** Redacts parsed values, exactly as for live objects, so that the YAML style cannot show up as drift. */
	#document(text: string): string {
		const documents = splitManifest(text);
		const maskedText = this.#replaceFingerprints(this.#redactor.yaml(text));
		// The items of a typed list, such as SecretList, may omit their kind.
		const values = documents.map(({apiVersion, kind, listed, value}) =>
			this.json(listed !== null && isMapping(value) ? {...value, apiVersion, kind} : value),
		);
		const isUnchanged =
			maskedText === text && documents.every(({value}, index) => isJsonEqual(value, values[index]!));
		if (isUnchanged || documents.length === 0 || values.includes(null)) {
			return maskedText;
		}

		return documents
			.map(
				({source}, index) =>
					`---\n${source === null ? '' : `# Source: ${source}\n`}${printYaml(values[index]!)}`,
			)
			.join('');
	}

	/** Adds a summary of the values that the templates read, so that ignored values can still be found. */
	#templates(files: readonly JsonValue[], record: JsonValue): JsonValue {
		const release = parseReleaseJson(JSON.stringify(record));
		const summaries = (release === null ? [] : summarizeTemplates(release)).map(file => ({
			...file,
			data: toBase64(this.text(Buffer.from(getStringField(file, 'data') ?? '', 'base64').toString())),
		}));
		const templates = files.filter(file => !isMapping(file) || file['name'] !== summaryTemplateName);
		return [...templates.map(file => this.#chartFile(file)), ...summaries];
	}

	/** Templates and files can hold keys in any syntax or encoding, so only CRDs keep their content. */
	#chartFile(file: JsonValue): JsonValue {
		const {name, data} = asMapping(file);
		if (typeof name !== 'string' || typeof data !== 'string') {
			return null;
		}

		const text = Buffer.from(data, 'base64').toString();
		const content = /^crds\/.*\.(?:ya?ml|json)$/iu.test(name)
			? this.#manifest(text)
			: [...new Set(text.match(templateFunctionPattern)), this.#placeholder(data)].join(' ');
		return {name, data: toBase64(content)};
	}
}

function redactOnce(snapshot: Snapshot, redact: SnapshotRedactor): Snapshot {
	const mapResult = <T>(result: Result<T>, map: (value: T) => T = value => value): Result<T> =>
		result.ok
			? ok(map(result.value))
			: fail(
					result.problem.code,
					redact.text(result.problem.message),
					result.problem.hint && redact.text(result.problem.hint),
				);
	const mapAll = <Query, T>(
		exchanges: ReadonlyArray<Exchange<Query, T>>,
		map?: (value: T) => T,
	): Array<Exchange<Query, T>> => exchanges.map(({query, result}) => ({query, result: mapResult(result, map)}));
	const {identity} = snapshot;
	return {
		serverTime: snapshot.serverTime,
		identity: {...identity, server: identity.server && redact.text(identity.server)},
		driver: snapshot.driver,
		releases: snapshot.releases,
		warnings: snapshot.warnings.map(warning => redact.text(warning)),
		discovery: mapResult(snapshot.discovery),
		helm: snapshot.helm && mapResult(snapshot.helm),
		helmProcesses: redact.json(snapshot.helmProcesses),
		journal: redact.json(snapshot.journal),
		listings: mapAll(snapshot.listings, listing => ({
			...listing,
			objects: listing.objects.map(object => redact.metadata(object)),
			readErrors: redact.json(listing.readErrors),
			notes: [],
		})),
		records: mapAll(snapshot.records, record => ({
			...record,
			release: redact.release(record.release),
			fault: record.fault && {...record.fault, message: redact.text(record.fault.message)},
		})).map(({query, result}) => ({query: redact.metadata(query), result})),
		objects: snapshot.objects.map(object => redact.json(object)),
		reads: mapAll(snapshot.reads),
		lists: mapAll(snapshot.lists),
		logs: mapAll(snapshot.logs, lines => lines && redactLogLines(lines, text => redact.text(text))),
		permissions: mapAll(snapshot.permissions),
	};
}

/** The first pass only learns, because a secret may appear in a text before the field that identifies it. */
export function redactSnapshot(snapshot: Snapshot, redactor: Redactor): Snapshot {
	const redact = new SnapshotRedactor(redactor);
	redactOnce(snapshot, redact);
	redact.documents.clear();
	return redactOnce(snapshot, redact);
}
