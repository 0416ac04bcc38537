/** Compares decoding a maximum-size release record with plain gunzip and JSON.parse, which validate less. */
import {Buffer} from 'node:buffer';
import process from 'node:process';
import {gunzipSync} from 'node:zlib';
import type {StoredRecord} from '../source/kubernetes/object-metadata.ts';
import {decodeRecord} from '../source/release/record/decode-record.ts';
import {encodeRelease, maxPayloadBytes} from '../source/release/record/encode.ts';

const runs = 20;

/** Generates a deterministic manifest that compresses about as well as a real one. */
const generateManifest = (documents: number, seed: number): string => {
	let state = seed;
	const nextWord = (): string => {
		state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
		return state.toString(36);
	};

	return Array.from(
		{length: documents},
		(_, index) => `---
# Source: web/templates/part-${index}.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web-${nextWord()}
  labels:
    app.kubernetes.io/name: web
    checksum/config: ${nextWord()}${nextWord()}${nextWord()}
spec:
  replicas: ${index % 7}
  template:
    spec:
      containers:
        - name: ${nextWord()}
          image: registry.example.com/${nextWord()}/${nextWord()}:${nextWord()}
          args: ["--flag=${nextWord()}", "--other=${nextWord()}"]
`,
	).join('');
};

const generateReleaseJson = (documents: number, seed: number): string => {
	const manifest = generateManifest(documents, seed);
	return JSON.stringify({
		name: 'web',
		info: {
			first_deployed: '2026-11-01T08:00:00Z',
			last_deployed: '2026-11-30T02:00:00Z',
			status: 'deployed',
			description: 'Upgrade complete',
		},
		chart: {
			metadata: {name: 'web', version: '1.2.3'},
			lock: null,
			templates: [{name: 'templates/all.yaml', data: Buffer.from(manifest).toString('base64')}],
			values: Object.fromEntries(
				Array.from({length: documents}, (_, index) => [
					`part-${index}`,
					{replicas: index, image: {tag: String(index)}},
				]),
			),
			schema: null,
			files: [],
		},
		config: {replicas: 3},
		manifest,
		version: 3,
		namespace: 'shop',
	});
};

/** Uses binary search to find a payload just below the size limit. */
const findLargestPayload = (seed: number): string => {
	let low = 100;
	let high = 20_000;
	let best = '';
	while (high - low > 50) {
		const middle = Math.floor((low + high) / 2);
		const encoded = encodeRelease(generateReleaseJson(middle, seed));
		if (encoded.ok) {
			best = encoded.payload;
			low = middle;
		} else {
			high = middle;
		}
	}

	return best;
};

const buildRecord = (payload: string): StoredRecord & {readonly payload: string} => ({
	object: {
		driver: 'secret',
		kind: 'Secret',
		namespace: 'shop',
		name: 'sh.helm.release.v1.web.v3',
		uid: null,
		resourceVersion: null,
		type: 'helm.sh/release.v1',
		labels: {name: 'web', owner: 'helm', status: 'deployed', version: '3'},
		annotations: {},
		createdAt: null,
		writers: [],
		origin: null,
	},
	payload: Buffer.from(payload).toString('base64'),
	raw: '',
});

// Each run decodes a different record, because the decoder reuses content that it has seen before.
const payloads = Array.from({length: runs}, (_, index) => findLargestPayload(index + 1));
const records = payloads.map(payload => buildRecord(payload));

const measureMedianMs = (decode: (record: (typeof records)[number]) => void): number => {
	const times = records.map(record => {
		const start = performance.now();
		decode(record);
		return performance.now() - start;
	});
	return times.toSorted((a, b) => a - b)[runs / 2]!;
};

const baselineMs = measureMedianMs(({payload}) => {
	JSON.parse(gunzipSync(Buffer.from(Buffer.from(payload, 'base64').toString(), 'base64')).toString());
});
const decodeRecordMs = measureMedianMs(record => {
	const {decodeError} = decodeRecord(record, {maxBytes: 64 * 1024 * 1024});
	if (decodeError !== null) {
		throw new Error(decodeError.message);
	}
});
process.stdout
	.write(`decode of payloads of about ${payloads[0]!.length} bytes (limit ${maxPayloadBytes}), median of ${runs}
  node:zlib and JSON.parse  ${baselineMs.toFixed(1)} ms
  decodeRecord              ${decodeRecordMs.toFixed(1)} ms  (base64, gzip checksum and length, types of all fields)
  ratio                     ${(decodeRecordMs / baselineMs).toFixed(2)}  (goal: within 4)
`);
