import type {GoneApi} from '../manifest/stored-apis.ts';
import type {Facts} from './types.ts';

/** Returns the APIs in a revision's manifest that the cluster no longer serves. Empty if discovery did not run. */
export const goneApis = ({apis}: Pick<Facts, 'apis'>, revision: number | null): readonly GoneApi[] => apis.known ? apis.value.gone.filter(({revisions}) => revision !== null && revisions.includes(revision)) : [];
