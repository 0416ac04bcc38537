import type {Session} from './ports/session.ts';

/** The parts of a session that depend on its data source: a cluster, files or the demo. */
export type Backend = Pick<Session, 'backend' | 'location' | 'driver' | 'store' | 'writer' | 'objects' | 'cluster' | 'helm' | 'terminal' | 'clock' | 'files'>;
