import type {History} from '../core/ledger/types.ts';
import type {StoredApis} from '../core/manifest/stored-apis.ts';
import type {ManifestDocument} from '../core/manifest/types.ts';
import type {MaybeKnown} from '../core/problem/known.ts';
import type {Session} from '../ports/session.ts';

/** A session that caches reads for a single inspection of one release. */
export type CachedSession = Session & {
	/** Parses a manifest, caching the result by its text. */
	readonly documents: (manifest: string, signal: AbortSignal) => Promise<readonly ManifestDocument[]>;
	/** Finds APIs in the history that the cluster no longer serves. Returns `not-asked` without a cluster. */
	readonly apis: (history: History, signal: AbortSignal) => Promise<MaybeKnown<StoredApis>>;
};
