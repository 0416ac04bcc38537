import type {Permission} from '../../../kubernetes/types.ts';
import {buildMinimalRoles, filterDeniedPermissions, parseDeniedPermission} from '../../facts/rbac.ts';
import type {Evidence, Facts, Option} from '../../types.ts';
import {detectFirst, reportState} from '../../causes/cause.ts';
import {createEvidence, limitEvidence} from '../../causes/evidence.ts';
import {createFailureCause, formatResourceForTitle} from '../operations/failure.ts';
import {detectRejection} from '../operations/rejection.ts';
import type {Detector} from '../../causes/types.ts';

const maxListedPermissions = 6;

const suggestedRoleName = 'helm-release';

const formatPermission = ({verb, resource, namespace}: Pick<Permission, 'verb' | 'resource' | 'namespace'>): string =>
	`${verb} ${resource}${namespace === null ? '' : ` in ${namespace}`}`;

/** Suggests a least-privilege Role to request. No RoleBinding is included. */
const buildGrantRoleOption = (permissions: readonly Permission[], subject: string): Option => ({
	id: 'wait',
	title: 'Grant a minimal Role',
	risk: 'low',
	command: null,
	needs: ['an RBAC administrator'],
	effect: `Apply this with kubectl apply -f - and bind it to ${subject}: ${buildMinimalRoles(permissions, suggestedRoleName).join(' ')}`,
	undo: 'Delete the Role and its binding.',
	revision: null,
});

const buildDeniedEvidence = (permission: Permission): Evidence =>
	createEvidence(
		`you cannot ${formatPermission(permission)}; not checked: ${permission.without}`,
		'your permissions',
	);

/** Reports whether the current user has the permission that the failed operation lacked, if that was checked. */
const buildUserPermissionEvidence = (
	{permissions}: Facts,
	permission: Pick<Permission, 'verb' | 'resource' | 'namespace'> | null,
): readonly Evidence[] => {
	const userAccess =
		permission === null || !permissions.known
			? undefined
			: permissions.value.find(
					({verb, resource, namespace}) =>
						verb === permission.verb &&
						resource === permission.resource &&
						namespace === permission.namespace,
				);
	return userAccess === undefined || userAccess.allowed === null
		? []
		: [
				createEvidence(
					`you ${userAccess.allowed ? 'can' : 'cannot'} ${formatPermission(userAccess)}`,
					'your permissions',
				),
			];
};

/**
 * Reports permissions that triage itself lacks, so that the user does not mistake an incomplete diagnosis for health.
 */
const checkUserPermissions: Detector = facts => {
	const {permissions} = facts;
	const missing = permissions.known
		? filterDeniedPermissions(permissions.value).filter(({needed}) => needed === 'triage')
		: [];
	const [first] = missing;
	if (first === undefined) {
		return [];
	}

	return reportState(facts, {
		rule: 'forbidden',
		severity: 'info',
		summary:
			`You cannot ${formatPermission(first)}` +
			(missing.length === 1
				? ''
				: `, and ${missing.length - 1} more ${missing.length === 2 ? 'permission is' : 'permissions are'} missing`),
		meaning: 'The diagnosis covers only what you can read, so it may miss a cause.',
		evidence: limitEvidence(
			missing.map(permission => buildDeniedEvidence(permission)),
			maxListedPermissions,
			'permissions are missing',
			'your permissions',
		),
		fixes: [buildGrantRoleOption(missing, 'you')],
		avoid: ['Do not assume that resources you cannot see are absent, and do not request cluster-admin.'],
	});
};

const detectForbidden = detectRejection('forbidden', (facts, failure) => {
	const object = formatResourceForTitle(failure.parsed.object, 'a resource');
	const permission = parseDeniedPermission(failure.revision?.description ?? failure.parsed.text);
	const cause = createFailureCause(facts, failure, {
		problem: `missing RBAC permission for ${object}`,
		meaning:
			'The account that ran Helm lacks the permission named in the error. Other resources may have been applied.',
		needs: 'the permission named in the error, or an account that has it',
		effect: 'The same upgrade succeeds once the permission is granted.',
		notChecked: 'your own permissions',
		liveEvidence: buildUserPermissionEvidence(facts, permission),
		avoid: [
			'Do not grant cluster-admin to work around this: grant only the verb and resource named in the error.',
			'Do not roll back with the same permissions: a rollback writes the same resources.',
		],
		isRollbackIneffective: true,
	});
	return permission === null
		? cause
		: {...cause, fixes: [...cause.fixes, buildGrantRoleOption([permission], permission.user)]};
});

export const detectMissingPermissions = detectFirst(detectForbidden, checkUserPermissions);
