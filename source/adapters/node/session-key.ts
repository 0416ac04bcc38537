import {randomBytes} from 'node:crypto';

/** Generates the key for a session's secret fingerprints. A random key prevents dictionary attacks on them. */
export const generateSessionKey = (): Uint8Array => randomBytes(32);
