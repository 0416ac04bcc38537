import type {Permission} from '../../kubernetes/types.ts';
import {
	buildFailureFinding,
	findOperationFailure,
	formatFailedOperation,
	formatResourceForTitle,
} from '../detect/operations/failure.ts';
import {createEvidence} from '../detect/evidence.ts';
import {buildMinimalRoles, filterDeniedPermissions, parseDeniedPermission} from '../rbac.ts';
import type {Evidence, Facts, Finding, Option, Rule} from '../types.ts';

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
	needs:
		`an RBAC administrator to apply this with kubectl apply -f - and bind it to ${subject}: ` +
		buildMinimalRoles(permissions, suggestedRoleName).join(' '),
	effect: 'Grants only the missing permissions.',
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
const checkUserPermissions = ({permissions}: Facts): Finding | null => {
	const missing = permissions.known
		? filterDeniedPermissions(permissions.value).filter(({needed}) => needed === 'triage')
		: [];
	const [first] = missing;
	return first === undefined
		? null
		: {
				row: 'forbidden',
				severity: 'info',
				confidence: 'certain',
				title:
					`You cannot ${formatPermission(first)}` +
					`${missing.length === 1 ? '' : `, and ${missing.length - 1} more ${missing.length === 2 ? 'permission is' : 'permissions are'} missing`}.`,
				meaning: 'The diagnosis covers only what you can read, so it may miss a cause.',
				evidence: [
					...missing.slice(0, maxListedPermissions).map(permission => buildDeniedEvidence(permission)),
					...(missing.length > maxListedPermissions
						? [
								createEvidence(
									`${missing.length - maxListedPermissions} more permissions are missing`,
									'your permissions',
								),
							]
						: []),
				],
				options: [buildGrantRoleOption(missing, 'you')],
				recommended: null,
				avoid: ['Do not assume that resources you cannot see are absent, and do not request cluster-admin.'],
			};
};

const evaluateForbidden = (facts: Facts): Finding | null => {
	const failure = findOperationFailure(facts, 'forbidden');
	if (failure === null) {
		return checkUserPermissions(facts);
	}

	const operation = formatFailedOperation(failure);
	const object = formatResourceForTitle(failure.parsed.object, 'a resource');
	const permission = parseDeniedPermission(failure.revision?.description ?? failure.parsed.text);
	const userAccess = buildUserPermissionEvidence(facts, permission);
	const finding = buildFailureFinding(facts, failure, {
		title: `${operation} failed: missing RBAC permission for ${object}.`,
		meaning:
			'The account that ran Helm lacks the permission named in the error. Other resources may have been applied.',
		needs: 'the permission named in the error, or an account that has it',
		effect: 'The same upgrade succeeds once the permission is granted.',
		notChecked: 'your own permissions',
		avoid: [
			'Do not grant cluster-admin to work around this: grant only the verb and resource named in the error.',
			'Do not roll back with the same permissions: a rollback writes the same resources.',
		],
		isRollbackIneffective: true,
	});
	return {
		...finding,
		evidence:
			userAccess.length === 0 ? finding.evidence : [...finding.evidence.filter(({seen}) => seen), ...userAccess],
		options: [
			...finding.options,
			...(permission === null ? [] : [buildGrantRoleOption([permission], permission.user)]),
		],
	};
};

export const forbiddenRule: Rule = {
	id: 'forbidden',
	title: 'Missing RBAC permission',
	severity: 'warning',
	page: {
		meaning: 'The API server rejected a request because the user or service account lacks an RBAC permission.',
		impact: 'The operation failed, and earlier resources may have been applied. A forbidden list can look like an empty one.',
		evidence:
			'The revision description names the user, verb, resource and namespace. ' +
			'helm-triage checks your own permissions with a read-only SelfSubjectRulesReview and lists the ' +
			'checks it could not run.',
		safe: 'Grant the minimal Role that helm-triage prints, or use an account that has the permission. Then retry the upgrade.',
		dangerous: 'Granting cluster-admin. Assuming that an empty list means no releases exist.',
		sources: ['helm/helm issues 8165 and 12821', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateForbidden,
};
