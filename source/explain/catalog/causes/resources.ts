import type {CauseEntries, CauseEntry} from '../types.ts';

/** Triage describes a rejected field from the failed revision, which also shows the value behind it. */
const defineRejection = (entry: CauseEntry): CauseEntry => ({rules: ['object-invalid'], hasDetector: true, ...entry});

/** Why the API server or Helm rejects a rendered resource. The more general causes come last. */
export const resourceCauses: CauseEntries = {
	'replace-rejected': {
		label: 'cannot replace',
		title: '--force cannot replace a resource with fields that the server has set',
		meaning:
			'--force (--force-replace, force_update) sends the whole manifest, which blanks immutable fields such as ' +
			'the volumeName of a claim or the clusterIP of a Service. This fails even if no value changed.',
		fix: 'Upgrade without --force, and keep the resource',
		rules: ['immutable-field'],
		pattern:
			/failed to replace object: (?:PersistentVolumeClaim .*immutable after creation|Service .*clusterIP|Job.*spec\.selector)/iu,
	},
	'claim-shrunk': defineRejection({
		label: 'PVC shrunk',
		title: 'A PersistentVolumeClaim cannot shrink',
		meaning: 'The chart requests less than the claim has, often because it was expanded outside Helm.',
		fix: 'Set the size in the values to that of the live claim',
		rules: ['immutable-field'],
		pattern: /can not be less than (?:previous value|status\.capacity)/iu,
	}),
	'claim-not-expandable': defineRejection({
		label: 'PVC cannot grow',
		title: 'The StorageClass does not allow resizing',
		meaning: 'Only a dynamically provisioned claim whose class has allowVolumeExpansion can grow.',
		fix: 'Set the size back, or enable allowVolumeExpansion if the driver supports it',
		rules: ['immutable-field'],
		pattern: /only dynamically provisioned pvc can be resized/iu,
	}),
	'server-side-unsupported': {
		label: 'apply rejected',
		title: 'The API server does not support server-side apply',
		meaning: 'Helm 4 uses it by default, but this server or a proxy before it rejects that kind of patch.',
		fix: 'Run Helm with --server-side=false',
		rules: ['cluster-blocks'],
		pattern: /server-side apply not available on the server/iu,
	},
	'owned-by-another-release': defineRejection({
		label: 'other owner',
		title: "The resource has another release's ownership metadata",
		meaning:
			'Helm refuses to take it, and changed nothing. The log does not show whether that release still exists.',
		fix: 'If that release is gone, adopt the resource; if you meant that release, correct the name or namespace; otherwise rename the resource or turn it off',
		rules: ['ownership-refused'],
		pattern: /release-name(?:space)?" must equal "[^"]*": ?current value/iu,
	}),
	'hook-resource-exists': defineRejection({
		label: 'leftover hook',
		title: 'A hook resource is left over from an earlier run',
		meaning: 'The hook did not run. Its delete policy did not remove the resource that it has to create.',
		fix: 'Add before-hook-creation to its helm.sh/hook-delete-policy, or delete the leftover once it has finished',
		rules: ['hook-failed'],
		pattern: /Hook \S+ \S+ failed.*" already exists/iu,
	}),
	'resource-being-deleted': defineRejection({
		label: 'still deleting',
		title: 'A resource of the same name is still being deleted',
		meaning: 'It waits for a finalizer or for its dependents, and cannot be created again until it is gone.',
		fix: 'Wait and retry; if it stays, find the controller that owns its finalizer',
		rules: ['uninstall-stuck', 'hook-failed'],
		pattern: /object is being deleted:/iu,
	}),
	'resource-exists': defineRejection({
		label: 'already exists',
		title: 'A resource already exists',
		meaning: 'The chart renders it twice, or something else created it before Helm did.',
		fix: 'Look for the name twice in the output of helm template, and check who owns the live resource',
		rules: ['ownership-refused', 'hook-failed'],
		pattern: /\S+ "[^"]+" already exists(?! in the cluster)/u,
	}),
	'resource-vanished': {
		label: 'resource gone',
		title: 'A resource disappeared while Helm was working on it',
		meaning:
			'Something removed it between two requests: another deploy, a controller, or the TTL of a finished Job.',
		fix: 'Retry; if it happens again, find out what removes the resource',
		rules: ['mixed-writers'],
		pattern:
			/(?:UPGRADE FAILED|INSTALLATION FAILED|" failed): (?!namespaces)[a-z]+s(?:\.[\w.-]+)? "(?!sh\.helm)(?<subject>[^"]+)" not found/u,
	},
	'resource-version-required': defineRejection({
		label: 'resourceVersion',
		title: 'A custom resource cannot be updated without its resourceVersion',
		meaning:
			'The update dropped the field, because of --force or because a manifest that was applied earlier contained it.',
		fix: 'Upgrade without --force, and keep resourceVersion out of the template and of the last-applied-configuration annotation',
		rules: ['immutable-field'],
		pattern: /resourceVersion: Invalid value: \S+ must be specified for an update/iu,
	}),
	'write-conflict': defineRejection({
		label: 'write conflict',
		title: 'Something else changed the resource during the write',
		meaning: 'A controller or a second deploy wrote it first, or the template sets metadata.resourceVersion.',
		fix: 'Retry; if it fails again, check the template for resourceVersion and look for a second writer',
		rules: ['mixed-writers'],
		pattern: /the object has been modified|operation cannot be fulfilled on/iu,
	}),
	'server-fields-in-template': defineRejection({
		label: 'invalid metadata',
		title: 'A template sets metadata that belongs to the server',
		meaning: 'The manifest was probably copied from a live resource.',
		fix: 'Leave resourceVersion, uid and managedFields out of the template',
		pattern: /resourceVersion should not be set|managedFields must be nil|uid mismatch|Precondition failed: UID/iu,
	}),
	'manifest-incomplete': defineRejection({
		label: 'invalid manifest',
		title: 'A rendered document lacks its apiVersion, kind or name',
		meaning:
			'A helper rendered nothing, whitespace trimming joined two lines, or templates/ has a file that is no manifest.',
		fix: 'Find the document in the output of helm template --debug',
		pattern:
			/(?:apiVersion|kind) not set|Object "Kind" is missing|resource name may not be empty|name or generateName is required/iu,
	}),
	'crd-file-empty': {
		label: 'empty CRD file',
		title: 'A file in crds/ has no resources',
		meaning: 'Helm does not render the files in crds/, and rejects one that is empty or has only comments.',
		fix: 'Restore the file, or take it out of the chart',
		rules: ['object-invalid'],
		pattern:
			/failed to install CRD (?<subject>[^\s:]+): (?:file (?:data )?is empty|resources are empty|no objects visited)/iu,
	},
	'manifest-empty': {
		label: 'empty manifest',
		title: 'The chart renders no resources',
		meaning: 'Every template is turned off or empty with these values.',
		fix: 'Check the enabled flags in the values and the output of helm template',
		rules: ['object-invalid'],
		pattern: /no objects visited/iu,
	},
	'secret-not-base64': defineRejection({
		label: 'invalid base64',
		title: 'A value that must be base64 is not',
		meaning: 'The data of a Secret and the caBundle of a webhook take only base64.',
		fix: 'Pipe the value through b64enc, or put it under stringData',
		pattern: /illegal base64 data/iu,
	}),
	'quantity-invalid': defineRejection({
		label: 'invalid quantity',
		title: 'A resource quantity is malformed',
		meaning: 'A request, limit or size is empty or has a unit that Kubernetes does not know, such as GB.',
		fix: 'Write it like 500m, 512Mi or 2Gi',
		pattern: /quantities must match|unable to parse quantity/iu,
	}),
	'string-expected': defineRejection({
		label: 'wrong type',
		title: 'A field must be a string, but is a number or boolean',
		meaning:
			'YAML reads an unquoted true or 8080 as another type. Env values, labels and annotations must be strings.',
		fix: 'Quote the value, pipe it through quote in the template, or use --set-string',
		pattern:
			/ReadString: expects " or n, but found [\dtf-](?:.*bigger context.*":"(?<subject>[\w.-]+)","value":[\dtf-])?|unmarshal (?:bool|number) into .* of type string|expected string, got &value\.valueUnstructured\{Value:(?:true|false|-?\d)/u,
	}),
	'field-wrong-type': defineRejection({
		label: 'wrong type',
		title: 'A field has the wrong type',
		meaning: 'The message gives the expected type. A quoted number or wrong indentation is the usual reason.',
		fix: 'Compare the field in the output of helm template with kubectl explain',
		pattern:
			/cannot unmarshal \w+ into Go struct field|: expected (?:string|numeric|boolean|list|map)\b|invalid type for |must be of type|\b(?:Read|read|decode )\w+: (?:expect|unexpected character)/u,
	}),
	'field-unknown': defineRejection({
		label: 'unknown field',
		title: 'A resource has a field that its kind does not define',
		meaning: 'The field is misspelled, indented at the wrong level, or needs another Kubernetes or API version.',
		fix: 'Compare the field in the output of helm template with kubectl explain',
		isGeneral: true,
		pattern: /unknown field "(?<subject>[^"]+)"|field not declared in schema|unable to find api field in struct/iu,
	}),
	'resource-too-large': defineRejection({
		label: 'too large',
		title: 'A resource exceeds a size limit',
		meaning:
			'Annotations may total 256 KiB, and a ConfigMap or Secret 1 MiB. Client-side kubectl apply copies the whole resource into an annotation.',
		fix: 'Split or shrink the resource; if the annotations are too long, apply it server-side',
		pattern: /Too long: (?:must have at most|may not be more than) (?:262144|1048576)/iu,
	}),
	'name-too-long': defineRejection({
		label: 'name too long',
		title: 'A name or label is too long',
		meaning:
			'Charts build names and labels from the release name and chart version, and most may have 63 characters.',
		fix: 'Set fullnameOverride, or add trunc to the template',
		pattern: /must be no more than \d+ (?:characters|bytes)/iu,
	}),
	'name-invalid': defineRejection({
		label: 'invalid name',
		title: 'A name or label has characters that are not allowed',
		meaning:
			'The message gives the value and the allowed form. Look for capitals, underscores, a plus or an empty part.',
		fix: 'Correct the value that the name is built from',
		pattern: /(?:RFC |DNS-)(?:1123|1035) (?:label|subdomain)|a valid label must|name part must consist/iu,
	}),
	'address-allocated': defineRejection({
		label: 'address in use',
		title: 'Another Service already has this nodePort or clusterIP',
		meaning: 'Both are unique in the whole cluster.',
		fix: 'Choose another one, or leave it unset so that Kubernetes assigns it',
		check: ['kubectl', 'get', 'services', '--all-namespaces'],
		pattern: /provided (?:port|IP) is already allocated/iu,
	}),
	'selector-mismatch': defineRejection({
		label: 'wrong selector',
		title: 'The selector does not match the labels of the pod template',
		meaning:
			'Every label in the selector must be on the pods with the same value. Extra pod labels may override one.',
		fix: 'Correct the pod labels; the selector of an existing workload cannot change',
		pattern: /"selector" does not match template "labels"/iu,
	}),
	'exclusive-fields': defineRejection({
		label: 'exclusive fields',
		title: 'Two fields that exclude each other are both set',
		meaning:
			'Either the chart sets both, or it switched from one to the other and the live resource kept the old one, ' +
			'as happens with defaults and manual edits.',
		fix: 'Keep one in the chart, and set the other to null there or unset it on the live resource',
		isGeneral: true,
		pattern: /may not specify more than 1|may not be specified when|may not be used when|cannot both be set/iu,
	}),
	'stored-version-dropped': defineRejection({
		label: 'version dropped',
		title: 'A CRD drops a version in which resources may still be stored',
		meaning:
			'Every version in status.storedVersions must stay in the CRD. An upgrade probably skipped a migration.',
		fix: "Go through a chart version that serves both, and follow the project's storage migration first",
		pattern: /status\.storedVersions\[\d+\]: Invalid value: "(?<subject>[^"]+)"/iu,
	}),
	'crd-conversion-leftover': {
		label: 'CRD conversion',
		title: 'A CRD has conversion webhook settings without the Webhook strategy',
		meaning:
			'When a chart drops its conversion webhook, the live CRD keeps what another writer added, such as the CA bundle.',
		fix: 'If the chart no longer sets spec.conversion, remove it from the live CRD and retry',
		rules: ['object-invalid'],
		pattern: /spec\.conversion\.\w+: Forbidden: should not be set when strategy is not set to Webhook/u,
	},
	'field-required': defineRejection({
		label: 'field missing',
		title: 'A required field is missing',
		meaning:
			'The template leaves it out, its value is empty, or a field that remains on the live resource needs it.',
		fix: 'Set the value behind the field, and check the output of helm template',
		isGeneral: true,
		pattern: /missing required field "(?<subject>[^"]+)"|is invalid: \[?[^\s:]+: Required value/iu,
	}),
	'object-invalid': defineRejection({
		label: 'invalid resource',
		title: 'The API server rejects a field',
		meaning: 'The message gives the field, its value and the rule that it breaks. A retry fails the same way.',
		fix: 'Correct the template or value',
		isGeneral: true,
		pattern:
			/is invalid: (?!patch:)\[?(?:\S*: )?(?:Invalid value|Unsupported value|Forbidden|Duplicate value|Not found|Too long|Too many|Too few)/u,
	}),
};
