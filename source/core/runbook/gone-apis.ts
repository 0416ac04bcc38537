import type {GoneApi, StoredApis} from '../manifest/stored-apis.ts';
import type {Known} from '../problem/known.ts';

/** Returns the APIs in a revision's manifest that the cluster no longer serves. Empty if discovery did not run. */
export const goneApis = ({apis}: {readonly apis: Known<StoredApis>}, revision: number | null): readonly GoneApi[] => apis.known ? apis.value.gone.filter(({revisions}) => revision !== null && revisions.includes(revision)) : [];
