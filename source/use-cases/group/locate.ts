import type {History, ReleaseReference} from '../../core/ledger/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import {loadHistory} from '../load-history.ts';
import {forwardProgress, type ProgressStep} from '../progress.ts';

export type GroupMemberRequest = {
	/** Null means the current namespace. */
	readonly namespace: string | null;
	readonly name: string;
	/** The rollback target, or null for the recommended revision. Ignored by uninstall. */
	readonly to: number | null;
};

export type ResolvedGroupMember = {
	/** `NAMESPACE/NAME`. */
	readonly release: string;
	readonly reference: ReleaseReference;
	readonly namespace: string;
	readonly name: string;
	readonly to: number | null;
	readonly named: boolean;
	/** Null if the release has no records. */
	readonly history: History | null;
	/** The lookup error, if the release was not found. */
	readonly missing: Extract<Result<never>, {readonly ok: false}> | null;
};

/**
 * Loads the history of each release in a group. A missing release is not an error yet, because an earlier run may have
 * uninstalled it.
 * Errors: `usage` for a duplicate release, and read errors.
 */
export async function * resolveGroupMembers(session: Session, requests: readonly GroupMemberRequest[], isExplicit: boolean, signal: AbortSignal): AsyncGenerator<ProgressStep, Result<readonly ResolvedGroupMember[]>, void> {
	const members: ResolvedGroupMember[] = [];
	for (const request of requests) {
		const loaded = yield * forwardProgress(loadHistory(session, request, signal));
		if (!loaded.ok && loaded.problem.code !== 'not-found') {
			return loaded;
		}

		const namespace = (loaded.ok ? loaded.value.history.release.namespace : null) ?? request.namespace ?? session.location.namespace;
		const {name, to} = request;
		const history = loaded.ok ? loaded.value.history : null;
		const member: ResolvedGroupMember = {
			release: `${namespace}/${name}`,
			reference: history?.release ?? {namespace, name, revision: null, driver: session.driver ?? 'secret'},
			namespace,
			name,
			to,
			named: isExplicit,
			history,
			missing: loaded.ok ? null : loaded,
		};
		if (members.some(({release}) => release === member.release)) {
			return fail('usage', `Release ${member.release} is specified more than once.`, 'Remove the duplicate argument.');
		}

		members.push(member);
	}

	return ok(members);
}
