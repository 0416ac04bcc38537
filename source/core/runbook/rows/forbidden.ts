import {rightInText} from '../../rights/right-in-text.ts';
import {missingRights, smallestRoles} from '../../rights/smallest-role.ts';
import type {Right} from '../../rights/types.ts';
import {seenAt} from '../evidence.ts';
import {refusalFinding, refusalOf, shortName, whatFailed} from '../refusal.ts';
import type {Evidence, Facts, Finding, Option, Row} from '../types.ts';

const most = 6;

const roleName = 'helm-release';

const rightName = ({verb, resource, namespace}: Pick<Right, 'verb' | 'resource' | 'namespace'>): string => `${verb} ${resource}${namespace === null ? '' : ` in ${namespace}`}`;

/** Suggests a least-privilege Role to request. No RoleBinding is included. */
const roleOption = (rights: readonly Right[], who: string): Option => ({
	id: 'wait',
	title: 'Grant a minimal Role',
	risk: 'low',
	command: null,
	needs: `an RBAC administrator to apply this with kubectl apply -f - and bind it to ${who}: ${smallestRoles(rights, roleName).join(' ')}`,
	effect: 'Grants only the missing permissions.',
	undo: 'Delete the Role and its binding.',
	revision: null,
});

const notAllowed = (right: Right): Evidence => seenAt(`you cannot ${rightName(right)}; not checked: ${right.without}`, 'your permissions');

/** Reports whether the current user has the permission that the failed operation lacked, if that was checked. */
const yours = ({rights}: Facts, right: Pick<Right, 'verb' | 'resource' | 'namespace'> | null): readonly Evidence[] => {
	const own = right === null || !rights.known ? undefined : rights.value.find(({verb, resource, namespace}) => verb === right.verb && resource === right.resource && namespace === right.namespace);
	return own === undefined || own.allowed === null
		? []
		: [seenAt(`you ${own.allowed ? 'can' : 'cannot'} ${rightName(own)}`, 'your permissions')];
};

/**
 * Reports permissions that triage itself lacks, so that the user does not mistake an incomplete diagnosis for health.
 */
const ofPerson = ({rights}: Facts): Finding | null => {
	const missing = rights.known ? missingRights(rights.value).filter(({needed}) => needed === 'triage') : [];
	const [first] = missing;
	return first === undefined
		? null
		: {
			row: 'forbidden',
			severity: 'info',
			confidence: 'certain',
			title: `You cannot ${rightName(first)}${missing.length === 1 ? '' : `, and ${missing.length - 1} more ${missing.length === 2 ? 'permission is' : 'permissions are'} missing`}.`,
			meaning: 'The diagnosis covers only what you can read, so it may miss a cause.',
			evidence: [...missing.slice(0, most).map(right => notAllowed(right)), ...(missing.length > most
				? [seenAt(`${missing.length - most} more permissions are missing`, 'your permissions')]
				: [])],
			options: [roleOption(missing, 'you')],
			recommended: null,
			avoid: ['Do not assume that resources you cannot see are absent, and do not request cluster-admin.'],
		};
};

const judge = (facts: Facts): Finding | null => {
	const refusal = refusalOf(facts, 'forbidden');
	if (refusal === null) {
		return ofPerson(facts);
	}

	const what = whatFailed(refusal);
	const object = shortName(refusal.said.object, 'a resource');
	const right = rightInText(refusal.revision?.description ?? refusal.said.text);
	const own = yours(facts, right);
	const found = refusalFinding(facts, refusal, {
		title: `${what} failed: missing RBAC permission for ${object}.`,
		meaning: 'The account that ran Helm lacks the permission named in the error. Other resources may have been applied.',
		needs: 'the permission named in the error, or an account that has it',
		effect: 'The same upgrade succeeds once the permission is granted.',
		unseen: 'your own permissions',
		avoid: [
			'Do not grant cluster-admin to work around this: grant only the verb and resource named in the error.',
			'Do not roll back with the same permissions: a rollback writes the same resources.',
		],
		noWayBack: true,
	});
	return {
		...found,
		evidence: own.length === 0 ? found.evidence : [...found.evidence.filter(({seen}) => seen), ...own],
		options: [...found.options, ...(right === null ? [] : [roleOption([right], right.user)])],
	};
};

export const forbidden: Row = {
	id: 'forbidden',
	title: 'Missing RBAC permission',
	severity: 'warning',
	words: {
		meaning: 'The API server rejected a request because the user or service account lacks an RBAC permission.',
		impact: 'The operation failed, and earlier resources may have been applied. A forbidden list can look like an empty one.',
		evidence: 'The revision description names the user, verb, resource and namespace. helm-triage checks your own permissions with a read-only SelfSubjectRulesReview and lists the checks it could not run.',
		safe: 'Grant the minimal Role that helm-triage prints, or use an account that has the permission. Then retry the upgrade.',
		dangerous: 'Granting cluster-admin. Assuming that an empty list means no releases exist.',
		sources: ['helm/helm issues 8165 and 12821', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
