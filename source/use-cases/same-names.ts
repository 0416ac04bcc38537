import {belongsToRelease} from '../core/ledger/belongs-to.ts';
import {getLabelStatus, getRevisionFromMetadata} from '../core/ledger/identity.ts';
import type {ReleaseReference} from '../core/ledger/types.ts';
import type {StoredObject} from '../core/object/stored-object.ts';
import {toKnown, type MaybeKnown} from '../core/problem/known.ts';
import type {SameNameRelease} from '../core/runbook/types.ts';
import type {Session} from '../ports/session.ts';
import type {TaskUpdate} from '../ports/step.ts';
import {forwardProgress} from './progress.ts';

const listLatestByNamespaceAndDriver = (objects: readonly StoredObject[]): readonly SameNameRelease[] => Object.values(Object.groupBy(objects, ({namespace, driver}) => `${driver} ${namespace ?? ''}`)).map(group => {
	const [newest] = group!.toSorted((a, b) => (getRevisionFromMetadata(b) ?? 0) - (getRevisionFromMetadata(a) ?? 0));
	const {namespace, driver} = newest!;
	return {
		namespace, driver, revision: getRevisionFromMetadata(newest!), status: getLabelStatus(newest!),
	};
});

/**
 * Finds releases with the same name in other namespaces or storage drivers. The result is unknown if none is found and
 * the search was incomplete.
 * `helm upgrade` also reports "has no deployed releases" when the namespace is wrong (verified on Helm 3.22.0 and
 * 4.3.1). Installing in that case would create a duplicate release.
 */
export async function * findSameNameReleases({store}: Pick<Session, 'store'>, release: ReleaseReference, signal: AbortSignal): AsyncGenerator<TaskUpdate<never>, MaybeKnown<readonly SameNameRelease[]>, void> {
	const listed = yield * forwardProgress(store.list({namespace: null, name: release.name}, signal));
	if (!listed.ok) {
		return {known: false, why: listed.problem.code === 'forbidden' ? 'forbidden' : 'failed', verb: 'list secrets in all namespaces'};
	}

	const {objects, narrowedTo, readErrors} = listed.value;
	const found = listLatestByNamespaceAndDriver(objects.filter(object => belongsToRelease(object, release.name) && !(object.namespace === release.namespace && object.driver === release.driver)));
	return found.length === 0 && (narrowedTo !== null || readErrors.length > 0) ? {known: false, why: 'forbidden', verb: 'list secrets in all namespaces'} : toKnown(found);
}
