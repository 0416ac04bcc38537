/**
 * Builds a Helm 2 release record. Tiller stored these as ConfigMaps in its own namespace, with the name and status in
 * labels and a protobuf body.
 */
import {gzipSync} from 'node:zlib';
import type {ApiObject} from './objects.ts';
import {formatServerTime, formatUnixSeconds, getTimeAgo} from './times.ts';

/** Encodes a short length-delimited protobuf field. */
const encodeProtobufField = (number: number, content: string | Uint8Array): Uint8Array => {
	const bytes = typeof content === 'string' ? Buffer.from(content) : content;
	if (number > 15 || bytes.length > 127) {
		throw new RangeError('Only field numbers up to 15 and lengths up to 127 bytes are supported.');
	}

	return Buffer.concat([Buffer.from([number * 8 + 2, bytes.length]), bytes]);
};

export const buildHelm2Record = (uid: string): ApiObject => {
	const chart = encodeProtobufField(
		1,
		Buffer.concat([encodeProtobufField(1, 'old-metrics'), encodeProtobufField(4, '0.3.1')]),
	);
	const release = Buffer.concat([
		encodeProtobufField(1, 'old-metrics'),
		encodeProtobufField(3, chart),
		encodeProtobufField(
			5,
			'---\n# Source: old-metrics/templates/configmap.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: old-metrics\n',
		),
		encodeProtobufField(8, 'monitoring'),
	]);
	return {
		apiVersion: 'v1',
		data: {release: gzipSync(release, {level: 9}).toString('base64')},
		kind: 'ConfigMap',
		metadata: {
			creationTimestamp: formatServerTime(getTimeAgo('380w')),
			labels: {
				MODIFIED_AT: formatUnixSeconds(getTimeAgo('380w')),
				NAME: 'old-metrics',
				OWNER: 'TILLER',
				STATUS: 'DEPLOYED',
				VERSION: '3',
			},
			name: 'old-metrics.v3',
			namespace: 'kube-system',
			resourceVersion: '40122',
			uid,
		},
	};
};
