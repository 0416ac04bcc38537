import type {ErrorSignature} from '../types.ts';
import {errorDepths, defineErrorSignature, helmErrorPattern, helmOrGenericErrorPattern} from './fragment.ts';

/**
 * Kubernetes validation messages for immutable fields. Current ones were verified on 1.37.2; older ones come from
 * public reports.
 */
const immutableFieldMessages = [
	'updates to statefulset spec for fields other than',
	'may not change once set',
	'cannot change roleref',
	'field can not be less than status.capacity',
	'is immutable after creation',
	'primary clusterip can not be unset',
	'updates to parameters are forbidden',
	'updates to provisioner are forbidden',
	'updates to reclaimpolicy are forbidden',
	'pod updates may not change fields other than',
	'can not be less than previous value',
	'only dynamically provisioned pvc can be resized',
] as const;

/** Matches an API validation error followed by its field and reason. */
const validationErrorPattern = /\b[A-Z]\w{1,62}(?:\.[\-.0-9a-z]{1,253})?\s+"[^"]{0,253}"\s+is\s+invalid:\s+(?:\[\s*)?(?:[^\s:]{0,400}:\s+)?(?:Invalid\s+value|Required\s+value|Unsupported\s+value|Forbidden|Duplicate\s+value|Not\s+found|Too\s+long|Too\s+many|Internal\s+error)|"[^"]{0,253}"\s+is\s+invalid:\s+patch:\s+Invalid\s+value/v;

/** Errors in which the API server, Helm or a post-renderer rejects the rendered chart. */
export const resourceErrorSignatures: readonly ErrorSignature[] = [
	defineErrorSignature('immutable-field', errorDepths.field, ['field is immutable'], {needs: /:\s+(?:Forbidden:\s+)?field\s+is\s+immutable/v}),
	defineErrorSignature('immutable-field', errorDepths.field, immutableFieldMessages),
	defineErrorSignature('immutable-field', errorDepths.field, ['metadata.resourceversion: invalid value', 'spec.clusterip: invalid value', 'spec.clusterips[0]: invalid value'], {confidence: 'likely', alternatives: ['object-invalid']}),
	defineErrorSignature('immutable-field', errorDepths.act, ['failed to replace object'], {confidence: 'likely', alternatives: ['object-invalid']}),
	defineErrorSignature('object-invalid', errorDepths.schema, [
		'failed to create typed patch object',
		'duplicate entries for key',
		'field not declared in schema',
		'value.valueunstructured',
		'cannot be handled as a',
		'strict decoding error',
		'error while running post render',
		'error while running post-render',
		'error running post-renderer',
	]),
	defineErrorSignature('object-invalid', errorDepths.schema, ['order in patch list', 'unable to find api field in struct']),
	defineErrorSignature('object-invalid', errorDepths.schema, ['error validating data'], {needs: helmErrorPattern, unless: /\bWarning:|\berror\s+validating\s+"[^"]/v}),
	defineErrorSignature('object-invalid', errorDepths.schema, ['error validating', 'unable to decode'], {needs: /\b(?:error\s+validating|unable\s+to\s+decode)\s+"":/v}),
	defineErrorSignature('object-invalid', errorDepths.schema, ['yaml parse error on'], {alternatives: ['values-lost']}),
	defineErrorSignature('object-invalid', errorDepths.schema, ['error converting yaml to json'], {confidence: 'likely', needs: helmErrorPattern, unless: /\bcannot\s+load\b|Chart\.yaml|failed\s+to\s+parse/v, alternatives: ['values-lost']}),
	defineErrorSignature('object-invalid', errorDepths.schema, ['is invalid:'], {needs: validationErrorPattern}),
	// If the API error is not recognized, fall back to the action that failed.
	defineErrorSignature('object-invalid', errorDepths.act, ['cannot patch'], {confidence: 'cannot-tell', needs: /[Cc]annot\s+patch\s+(?:"[^"]{1,253}"\s+with\s+kind\s+[A-Z]|[A-Z]\w{1,62}:\s)/v, alternatives: ['immutable-field', 'cluster-blocks', 'mixed-writers']}),
	defineErrorSignature('object-invalid', errorDepths.act, ['server-side apply failed for object', 'failed to create resource:', 'failed to create patch:'], {confidence: 'cannot-tell', alternatives: ['cluster-blocks', 'immutable-field']}),
	defineErrorSignature('object-invalid', errorDepths.act, ['unable to build kubernetes object'], {confidence: 'likely', alternatives: ['removed-api', 'cluster-blocks']}),
	// A template needs a value that is missing.
	defineErrorSignature('values-lost', errorDepths.template, ['nil pointer evaluating interface {}'], {alternatives: ['values-changed-alone']}),
	defineErrorSignature('values-lost', errorDepths.template, ['values don\'t meet the specifications of the schema']),
	defineErrorSignature('values-lost', errorDepths.template, ['map has no entry for key'], {needs: /\btemplate:|\bexecuting\s+"|\bat\s+</v}),
	defineErrorSignature('values-lost', errorDepths.template, ['error calling'], {confidence: 'likely', needs: />:\s+error\s+calling\s+\w/v, alternatives: ['chart-changed-alone']}),
	defineErrorSignature('values-lost', errorDepths.template, ['execution error at'], {confidence: 'likely', needs: /\bexecution\s+error\s+at\s+\([^\n\(\)]{1,400}\.(?:ya?ml|tpl|txt):\d/v, alternatives: ['chart-changed-alone']}),
	defineErrorSignature('values-lost', errorDepths.template, ['nil pointer evaluating'], {confidence: 'likely', needs: /<[^<>]{0,300}\.Values\./v}),
	// The release record is too large or corrupt.
	defineErrorSignature('record-too-large', errorDepths.record, ['too long: must have at most 1048576', 'too long: may not be more than 1048576'], {unless: /\b[A-Z]\w{1,62}(?:\.[\-.0-9a-z]{1,253})?\s+"(?!sh\.helm\.release)[^"]{1,253}"\s+is\s+invalid/v}),
	defineErrorSignature('record-too-large', errorDepths.record, ['request is too large'], {needs: /etcdserver:\s+request\s+is\s+too\s+large/v}),
	defineErrorSignature('record-too-large', errorDepths.record, ['request entity too large'], {needs: /limit\s+is\s+\d{6,9}|failed\s+to\s+create:/v}),
	defineErrorSignature('record-too-large', errorDepths.record, ['trying to send message larger than max'], {confidence: 'likely'}),
	defineErrorSignature('corrupt-record', errorDepths.ledger, ['failed to decode data'], {needs: /get:\s+failed\s+to\s+decode\s+data|failed\s+to\s+decode\s+data\s+"?sh\.helm/v}),
	defineErrorSignature('corrupt-record', errorDepths.ledger, ['illegal base64 data at input byte', 'unexpected end of json input', 'gzip: invalid header', 'gzip: invalid checksum'], {
		confidence: 'likely',
		needs: /(?:^|\n)Error:\s+(?:(?:UPGRADE|INSTALLATION)\s+FAILED:\s+)?(?:illegal\s+base64|unexpected\s+end|gzip:)|(?:UPGRADE|INSTALLATION)\s+FAILED:\s+(?:illegal|unexpected|gzip)|failed\s+to\s+decode\s+data|\bsh\.helm\.release/v,
	}),
	defineErrorSignature('corrupt-record', errorDepths.ledger, ['proto: cannot parse invalid wire-format data'], {confidence: 'likely', needs: /(?:^|\n)(?:Error:\s+)?proto:\s+cannot/v}),
	defineErrorSignature('corrupt-record', errorDepths.ledger, ['no revision for release'], {needs: /\bno\s+revision\s+for\s+release\s+"/v}),
	defineErrorSignature('corrupt-record', errorDepths.ledger, ['release: already exists'], {confidence: 'likely', needs: /(?:^|[\s:])release:\s+already\s+exists/v, alternatives: ['history-hole', 'mixed-writers']}),
	defineErrorSignature('corrupt-record', errorDepths.uninstall, ['you must manually delete the resources'], {alternatives: ['uninstall-stuck']}),
	// The API version was removed, or the kind was never installed.
	defineErrorSignature('removed-api', errorDepths.field, ['contains removed kubernetes api'], {}),
	defineErrorSignature('removed-api', errorDepths.field, ['unable to build kubernetes objects from current release manifest'], {needs: /no\s+matches\s+for\s+kind|ensure\s+CRDs|could\s+not\s+find\s+the\s+requested\s+resource/v, alternatives: ['cluster-blocks']}),
	defineErrorSignature('removed-api', errorDepths.connection, ['the server could not find the requested resource'], {confidence: 'likely', needs: helmOrGenericErrorPattern, alternatives: ['cluster-blocks']}),
];
