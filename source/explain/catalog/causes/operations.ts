import type {CauseEntries} from '../types.ts';

export const operationCauses: CauseEntries = {
	'upgrade-rolled-back': {title: '--atomic or --rollback-on-failure undid an upgrade', fix: 'Run helm-triage diff'},
	'quota-exceeded': {title: 'A ResourceQuota is exhausted', fix: 'Raise the quota or lower the usage'},
	'pod-security': {
		title: 'Pod Security admission rejects the pods',
		fix: 'Meet the Pod Security level of the namespace',
	},
	'admission-denied': {
		title: 'An admission webhook or policy denies a request',
		fix: 'Make the change that its message asks for',
	},
	'webhook-unavailable': {title: 'An admission webhook does not respond', fix: 'Restore the pods behind it'},
	'namespace-terminating': {title: 'The namespace is being deleted', fix: 'Recreate it, or use another one'},
	'kind-not-served': {title: 'The cluster does not serve a kind', fix: 'Install the missing CRDs'},
	'cluster-blocks': {title: 'The cluster rejects a request for another reason', fix: 'Resolve the quoted error'},
	'object-invalid': {title: 'The API server rejects a field', fix: 'Correct the template or value'},
	'immutable-field': {title: 'A revision changes an immutable field', fix: 'Set it back, or recreate the resource'},
	'apply-conflict': {title: 'Another field manager owns a field', fix: 'Omit the field, or force the conflict once'},
	forbidden: {title: 'Helm lacks an RBAC permission', fix: 'Grant the printed Role'},
};
