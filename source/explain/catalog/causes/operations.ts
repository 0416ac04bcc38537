import type {CauseEntries} from '../types.ts';

export const operationCauses: CauseEntries = {
	'upgrade-rolled-back': {
		label: 'rolled back',
		title: '--atomic or --rollback-on-failure undid an upgrade',
		fix: 'Run helm-triage diff',
	},
	'cluster-blocks': {
		label: 'rejected',
		title: 'The cluster rejects a request for another reason',
		fix: 'Resolve the quoted error',
	},
	'immutable-field': {
		label: 'immutable field',
		title: 'A revision changes an immutable field',
		fix: 'Set it back, or recreate the resource',
	},
	'apply-conflict': {
		label: 'field conflict',
		title: 'Another field manager owns a field',
		fix: 'Omit the field, or force the conflict once',
	},
	forbidden: {label: 'RBAC denied', title: 'Helm lacks an RBAC permission', fix: 'Grant the printed Role'},
};
