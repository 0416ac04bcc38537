import {belongsTo} from '../core/ledger/belongs-to.ts';
import {labelStatus, storedRevision} from '../core/ledger/identity.ts';
import type {ReleaseReference} from '../core/ledger/types.ts';
import type {StoredObject} from '../core/object/stored-object.ts';
import {known, type Known} from '../core/problem/known.ts';
import type {SameName} from '../core/runbook/types.ts';
import type {Session} from '../ports/session.ts';
import type {Step} from '../ports/step.ts';
import {inside} from './progress.ts';

const newestOf = (objects: readonly StoredObject[]): readonly SameName[] => Object.values(Object.groupBy(objects, ({namespace, driver}) => `${driver} ${namespace ?? ''}`)).map(group => {
	const [newest] = group!.toSorted((a, b) => (storedRevision(b) ?? 0) - (storedRevision(a) ?? 0));
	const {namespace, driver} = newest!;
	return {
		namespace, driver, revision: storedRevision(newest!), status: labelStatus(newest!),
	};
});

/**
 * Finds releases with the same name in other namespaces or storage drivers. The result is unknown if none is found and
 * the search was incomplete.
 * `helm upgrade` also reports "has no deployed releases" when the namespace is wrong (verified on Helm 3.22.0 and
 * 4.3.1). Installing in that case would create a duplicate release.
 */
export async function * sameNames({store}: Pick<Session, 'store'>, here: ReleaseReference, signal: AbortSignal): AsyncGenerator<Step<never>, Known<readonly SameName[]>, void> {
	const listed = yield * inside(store.list({namespace: null, name: here.name}, signal));
	if (!listed.ok) {
		return {known: false, why: listed.problem.code === 'forbidden' ? 'forbidden' : 'failed', verb: 'list secrets in all namespaces'};
	}

	const {objects, narrowedTo, unread} = listed.value;
	const found = newestOf(objects.filter(object => belongsTo(object, here.name) && !(object.namespace === here.namespace && object.driver === here.driver)));
	return found.length === 0 && (narrowedTo !== null || unread.length > 0) ? {known: false, why: 'forbidden', verb: 'list secrets in all namespaces'} : known(found);
}
