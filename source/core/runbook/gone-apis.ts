import type {RemovedApi, StoredApis} from '../manifest/stored-apis.ts';
import type {MaybeKnown} from '../problem/known.ts';

/** Returns the APIs in a revision's manifest that the cluster no longer serves. Empty if discovery did not run. */
export const getRemovedApisForRevision = ({apis}: {readonly apis: MaybeKnown<StoredApis>}, revision: number | null): readonly RemovedApi[] => apis.known ? apis.value.gone.filter(({revisions}) => revision !== null && revisions.includes(revision)) : [];
