import type {ErrorSignature} from '../types.ts';
import {
	defineBroadSignature,
	defineCauseSignature,
	defineExactSignature,
	errorDepths,
	helmErrorPattern,
	helmOrGenericErrorPattern,
} from './pattern.ts';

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
const validationErrorPattern =
	/\b[A-Z]\w{1,62}(?:\.[-.0-9a-z]{1,253})?\s+"[^"]{0,253}"\s+is\s+invalid:\s+(?:\[\s*)?(?:[^\s:]{0,400}:\s+)?(?:Invalid\s+value|Required\s+value|Unsupported\s+value|Forbidden|Duplicate\s+value|Not\s+found|Too\s+long|Too\s+many|Internal\s+error)|"[^"]{0,253}"\s+is\s+invalid:\s+patch:\s+Invalid\s+value/u;

/** Argo CD prints the API server's schema errors when it compares resources, too. */
const argoDiffPattern =
	/pre-diff\s+normalization|error\s+calculating\s+structured\s+merge\s+diff|error\s+building\s+typed/u;

/** Errors in which the API server, Helm or a post-renderer rejects the rendered chart. */
export const resourceErrorSignatures: readonly ErrorSignature[] = [
	defineExactSignature('immutable-field', errorDepths.field, ['field is immutable'], {
		needs: /:\s+(?:Forbidden:\s+)?field\s+is\s+immutable/u,
	}),
	defineExactSignature('immutable-field', errorDepths.field, immutableFieldMessages),
	// The wording of a CRD's own validation rule.
	defineExactSignature('immutable-field', errorDepths.field, ['is immutable', 'are immutable'], {
		needs: /is\s+invalid:[^\n]{0,400}:\s+[\w. ]{1,60}\s(?:is|are)\s+immutable/u,
	}),
	defineBroadSignature(
		'immutable-field',
		errorDepths.field,
		[
			'metadata.resourceversion: invalid value',
			'spec.clusterip: invalid value',
			'spec.clusterips[0]: invalid value',
		],
		{confidence: 'likely', alternatives: ['object-invalid']},
	),
	defineBroadSignature('immutable-field', errorDepths.act, ['failed to replace object'], {
		confidence: 'likely',
		alternatives: ['object-invalid'],
	}),
	defineBroadSignature(
		'object-invalid',
		errorDepths.schema,
		[
			'failed to create typed patch object',
			'duplicate entries for key',
			'field not declared in schema',
			'value.valueunstructured',
			'cannot be handled as a',
			'strict decoding error',
			'error while running post render',
			'error while running post-render',
			'error running post-renderer',
			'error while parsing post rendered output',
		],
		{unless: argoDiffPattern},
	),
	defineCauseSignature('string-expected', errorDepths.schema, ['readstring: expects']),
	defineCauseSignature('field-wrong-type', errorDepths.schema, ['into go struct field', 'error found in #'], {
		needs: helmErrorPattern,
		unless: /\bcannot\s+load\b|Chart\.yaml/u,
	}),
	defineCauseSignature(
		'quantity-invalid',
		errorDepths.schema,
		['quantities must match', 'unable to parse quantity'],
		{needs: helmOrGenericErrorPattern},
	),
	defineCauseSignature(
		'server-fields-in-template',
		errorDepths.schema,
		['resourceversion should not be set', 'managedfields must be nil', 'uid mismatch'],
		{needs: helmOrGenericErrorPattern},
	),
	defineCauseSignature('manifest-incomplete', errorDepths.schema, ['resource name may not be empty'], {
		needs: helmErrorPattern,
	}),
	defineCauseSignature('manifest-empty', errorDepths.schema, ['no objects visited']),
	defineCauseSignature('crd-file-empty', errorDepths.schema, ['failed to install crd']),
	defineCauseSignature('exclusive-fields', errorDepths.schema, ['metadata.generatename cannot both be set']),
	defineBroadSignature('object-invalid', errorDepths.schema, [
		'order in patch list',
		'does not contain declared merge key',
		'unknown object type "nil" in',
		'unable to find api field in struct',
	]),
	defineBroadSignature('object-invalid', errorDepths.schema, ['error validating data'], {
		needs: helmErrorPattern,
		unless: /\bWarning:|\berror\s+validating\s+"[^"]/u,
	}),
	defineBroadSignature('object-invalid', errorDepths.schema, ['error validating', 'unable to decode'], {
		needs: /\b(?:error\s+validating|unable\s+to\s+decode)\s+"":/u,
	}),
	defineBroadSignature('object-invalid', errorDepths.schema, ['yaml parse error on'], {
		alternatives: ['values-lost'],
	}),
	defineBroadSignature('object-invalid', errorDepths.schema, ['error converting yaml to json'], {
		confidence: 'likely',
		needs: helmErrorPattern,
		unless: /\bcannot\s+load\b|Chart\.yaml|failed\s+to\s+parse/u,
		alternatives: ['values-lost'],
	}),
	defineBroadSignature('object-invalid', errorDepths.schema, ['is invalid:'], {needs: validationErrorPattern}),
	// If the API error is not recognized, fall back to the action that failed.
	defineBroadSignature('object-invalid', errorDepths.act, ['cannot patch'], {
		confidence: 'cannot-tell',
		needs: /[Cc]annot\s+patch\s+(?:"[^"]{1,253}"\s+with\s+kind\s+[A-Z]|[A-Z]\w{1,62}:\s)/u,
		alternatives: ['immutable-field', 'cluster-blocks', 'mixed-writers'],
	}),
	defineBroadSignature(
		'object-invalid',
		errorDepths.act,
		[
			'server-side apply failed for object',
			'failed to create resource:',
			'failed to create patch:',
			'cannot be owned:',
			'unable to set metadata visitor',
		],
		{confidence: 'cannot-tell', alternatives: ['cluster-blocks', 'immutable-field']},
	),
	defineBroadSignature('object-invalid', errorDepths.act, ['unable to build kubernetes object'], {
		confidence: 'likely',
		alternatives: ['removed-api', 'cluster-blocks'],
	}),
	defineBroadSignature('object-invalid', errorDepths.schema, ['does not contain the key'], {
		needs: /PASSWORDS\s+ERROR/u,
	}),
	defineBroadSignature('object-invalid', errorDepths.template, [
		'chart requires kubeversion',
		'chart requires kubernetesversion',
	]),
	defineBroadSignature(
		'object-invalid',
		errorDepths.act,
		['parse error at', 'parse error in', 'render error in', 'at <'],
		{needs: /(?:error\s+(?:at|in)\s+["(]|template:\s+|executing\s+")\S{1,300}\/templates\//u},
	),
	// A template needs a value that is missing.
	defineBroadSignature('values-lost', errorDepths.template, ['nil pointer evaluating interface {}'], {
		alternatives: ['values-changed-alone'],
	}),
	defineBroadSignature('values-lost', errorDepths.template, ["values don't meet the specifications of the schema"]),
	defineBroadSignature('values-lost', errorDepths.template, ['map has no entry for key'], {
		needs: /\btemplate:|\bexecuting\s+"|\bat\s+</u,
	}),
	defineBroadSignature('values-lost', errorDepths.template, ['error calling'], {
		confidence: 'likely',
		needs: />:\s+error\s+calling\s+\w/u,
		alternatives: ['chart-changed-alone'],
	}),
	defineBroadSignature('values-lost', errorDepths.template, ['execution error at'], {
		confidence: 'likely',
		needs: /\bexecution\s+error\s+at\s+\([^\n()]{1,400}\.(?:ya?ml|tpl|txt):\d/u,
		alternatives: ['chart-changed-alone'],
	}),
	defineBroadSignature('values-lost', errorDepths.template, ['nil pointer evaluating'], {
		confidence: 'likely',
		needs: /<[^<>]{0,300}\.Values\./u,
	}),
	// The release record is too large or corrupt.
	defineExactSignature(
		'record-too-large',
		errorDepths.record,
		['too long: must have at most 1048576', 'too long: may not be more than 1048576'],
		{unless: /\b[A-Z]\w{1,62}(?:\.[-.0-9a-z]{1,253})?\s+"(?!sh\.helm\.release)[^"]{1,253}"\s+is\s+invalid/u},
	),
	defineExactSignature('record-too-large', errorDepths.record, ['request is too large'], {
		needs: /etcdserver:\s+request\s+is\s+too\s+large/u,
	}),
	defineExactSignature('record-too-large', errorDepths.record, ['request entity too large'], {
		needs: /limit\s+is\s+\d{6,9}|failed\s+to\s+create:/u,
	}),
	defineExactSignature('record-too-large', errorDepths.record, ['trying to send message larger than max'], {
		confidence: 'likely',
	}),
	defineExactSignature('corrupt-record', errorDepths.ledger, ['failed to decode data'], {
		needs: /get:\s+failed\s+to\s+decode\s+data|failed\s+to\s+decode\s+data\s+"?sh\.helm/u,
	}),
	defineBroadSignature(
		'corrupt-record',
		errorDepths.ledger,
		[
			'illegal base64 data at input byte',
			'unexpected end of json input',
			'gzip: invalid header',
			'gzip: invalid checksum',
		],
		{
			confidence: 'likely',
			needs: /(?:^|\n)Error:\s+(?:(?:UPGRADE|INSTALLATION)\s+FAILED:\s+)?(?:illegal\s+base64|unexpected\s+end|gzip:)|(?:UPGRADE|INSTALLATION)\s+FAILED:\s+(?:illegal|unexpected|gzip)|failed\s+to\s+decode\s+data|\bsh\.helm\.release/u,
		},
	),
	defineBroadSignature('corrupt-record', errorDepths.ledger, ['proto: cannot parse invalid wire-format data'], {
		confidence: 'likely',
		needs: /(?:^|\n)(?:Error:\s+)?proto:\s+cannot/u,
	}),
	defineExactSignature('corrupt-record', errorDepths.ledger, ['no revision for release'], {
		needs: /\bno\s+revision\s+for\s+release\s+"/u,
	}),
	defineBroadSignature('operation-in-progress', errorDepths.ledger, ['release: already exists'], {
		confidence: 'likely',
		needs: /(?:^|[\s:])release:\s+already\s+exists/u,
		alternatives: ['corrupt-record', 'history-hole'],
	}),
	defineExactSignature('corrupt-record', errorDepths.uninstall, ['you must manually delete the resources'], {
		alternatives: ['uninstall-stuck'],
	}),
	// The API version was removed, or the kind was never installed.
	defineExactSignature('removed-api', errorDepths.field, ['contains removed kubernetes api'], {}),
	defineExactSignature(
		'removed-api',
		errorDepths.field,
		['unable to build kubernetes objects from current release manifest'],
		{
			needs: /no\s+matches\s+for\s+kind|ensure\s+CRDs|could\s+not\s+find\s+the\s+requested\s+resource/u,
			alternatives: ['cluster-blocks'],
		},
	),
	defineCauseSignature('kind-not-served', errorDepths.ledger, ['could not find the requested resource (p'], {
		confidence: 'likely',
		alternatives: ['removed-api'],
	}),
	defineBroadSignature('removed-api', errorDepths.connection, ['the server could not find the requested resource'], {
		confidence: 'likely',
		needs: helmOrGenericErrorPattern,
		alternatives: ['cluster-blocks'],
	}),
];

/**
 * Resource and field ownership errors (`pkg/action/validate.go` and `pkg/kube/client.go`; verified on Helm 3.22.0 and
 * 4.3.1).
 */
export const ownershipErrorSignatures: readonly ErrorSignature[] = [
	defineExactSignature('ownership-refused', errorDepths.owner, [
		'cannot be imported into the current release',
		'invalid ownership metadata',
		'label validation error:',
		'annotation validation error:',
		"wasn't defined in the previous release",
	]),
	defineExactSignature('ownership-refused', errorDepths.owner, ['existing resource conflict:'], {
		needs: /existing\s+resource\s+conflict:\s+(?:kind|namespace):/u,
	}),
	// The resource was created after Helm's ownership check, or is cluster-scoped. The error does not mention ownership
	// metadata in these cases.
	defineBroadSignature('ownership-refused', errorDepths.schema, ['already exists'], {
		confidence: 'likely',
		needs: /(?:(?:failed\s+to\s+create\s+resource|FAILED|"\s+failed):|(?:Error|FAILED|failed|resource):\s+\d+\s+errors?\s+occurred:\s+\*)\s+(?!jobs\.batch)[a-z][-.0-9a-z]{1,253}\s+"(?!sh\.helm\.release)[^"]{1,253}"\s+already\s+exists/u,
		alternatives: ['mixed-writers', 'hook-leftover'],
	}),
	defineExactSignature(
		'apply-conflict',
		errorDepths.owner,
		['apply failed with', 'conflict occurred while applying object'],
		{
			needs: /\b[Aa]pply\s+failed\s+with\s+\d{1,6}\s+conflicts?\b|conflict\s+occurred\s+while\s+applying/u,
			unless: /Operation\s+cannot\s+be\s+fulfilled/u,
		},
	),
	defineExactSignature('apply-conflict', errorDepths.schema, ['conflicts with', 'conflict with'], {
		needs: /\bconflicts?\s+with\s+"[^"]{1,253}"(?:\s+with\s+subresource\s+"\w{1,60}")?(?:\s+using\s+\S{1,253})?:\s*(?:-\s*)?\./u,
	}),
	defineExactSignature('stolen-object', errorDepths.owner, ['not owned by this release'], {
		needs: /skipping\s+delete\s+of\s+resource\s+not\s+owned|not\s+deleted\s+because\s+they\s+are\s+not\s+owned/u,
	}),
	// Concurrent writers, or flags from a different major version of Helm.
	defineBroadSignature(
		'mixed-writers',
		errorDepths.ledger,
		['operation cannot be fulfilled on', 'the object has been modified; please apply your changes'],
		{
			confidence: 'likely',
			unless: /\bleases\.coordination|Reconciler\s+error|\brequeu/u,
			alternatives: ['cluster-blocks'],
		},
	),
	defineBroadSignature('mixed-writers', errorDepths.template, ['with the name'], {
		needs: /\bno\s+[A-Z]\w{1,62}\s+with\s+the\s+name\s+"[^"]{1,253}"\s+found/u,
		alternatives: ['objects-deleted-by-upgrade'],
	}),
	defineCauseSignature('resource-vanished', errorDepths.act, ['not found'], {confidence: 'likely'}),
	defineCauseSignature('resource-not-in-manifest', errorDepths.template, ['original object'], {
		alternatives: ['objects-deleted-by-upgrade'],
	}),
	defineBroadSignature('mixed-writers', errorDepths.permissions, ['error looking up service account'], {
		confidence: 'likely',
		alternatives: ['not-ready'],
	}),
	defineBroadSignature('mixed-writers', errorDepths.template, ['object not found, skipping delete'], {
		confidence: 'likely',
		needs: /cleaning\s+up|unable\s+to\s+cleanup/u,
	}),
	defineBroadSignature('mixed-writers', errorDepths.template, [
		'forceconflicts enabled when serversideapply disabled',
		'cannot use server-side apply and force replace together',
		'cannot use force conflicts and force replace together',
		'unknown wait strategy',
		'invalid/unknown release server-side apply method',
		'invalid wait input',
	]),
	defineBroadSignature('mixed-writers', errorDepths.template, ['none of the others can be'], {
		needs: /in\s+the\s+group\s+\[[^[\]]{0,200}\b(?:force|atomic|rollback-on-failure|server-side|wait)\b/u,
	}),
	defineBroadSignature('mixed-writers', errorDepths.template, ['unknown flag: --'], {
		confidence: 'likely',
		needs: /unknown\s+flag:\s+--(?:all|atomic|force|force-conflicts|force-replace|server-side|rollback-on-failure|recreate-pods|take-ownership|description|show-desc|show-resources|show-rollback-revision|hide-notes|hide-secret|reset-then-reuse-values|keep-history|wait|wait-for-jobs|history-max|cleanup-on-fail)\b/u,
		unless: /error:\s+unknown|\bkubectl\b/u,
	}),
	defineBroadSignature('mixed-writers', errorDepths.template, ["unknown shorthand flag: 'a'"], {
		confidence: 'likely',
		needs: /unknown\s+shorthand\s+flag:\s+"a"\s+in\s+-a/u,
		unless: /error:\s+unknown|\bkubectl\b/u,
	}),
	defineBroadSignature('mixed-writers', errorDepths.template, ['invalid argument'], {
		confidence: 'likely',
		needs: /invalid\s+argument\s+"[^"]{0,60}"\s+for\s+"--(?:wait|server-side|dry-run|force|atomic)"\s+flag/u,
		unless: helmErrorPattern,
	}),
];
