/** Wires up the services that need no backend, which is all that `decode` uses. */
import {systemClock} from './adapters/node/clock.ts';
import {getDefaultConfigPath} from './adapters/node/config-file.ts';
import {createFileSystem} from './adapters/node/file-system.ts';
import {generateSessionKey} from './adapters/node/session-key.ts';
import {createRedactor} from './core/redact/create-redactor.ts';
import type {Redactor} from './core/redact/redactor.ts';
import type {Clock} from './ports/clock.ts';
import type {FileSystem} from './ports/file-system.ts';
import type {SessionOptions} from './ports/session-options.ts';
import type {Session} from './ports/session.ts';

/** A fixed key keeps the demo's fingerprints stable in screenshots and tests. The demo has no real secrets. */
const demoFingerprintKey = new TextEncoder().encode('the fingerprints of the demo');

/** Services of the local machine, shared by all backends. */
export type LocalServices = {
	readonly clock: Clock;
	readonly files: FileSystem;
	/** The config file path to use without `--config`. */
	readonly configFile: string;
	readonly redactor: Redactor;
	/** Appends a line to the trace file. Null without `--trace`. */
	readonly trace: ((request: string, response: string) => void) | null;
};

export const createLocalServices = (options: SessionOptions): LocalServices => ({
	clock: systemClock,
	files: createFileSystem(options.environment),
	configFile: getDefaultConfigPath(options.environment),
	redactor: createRedactor(options.demo ? demoFingerprintKey : generateSessionKey),
	trace: null,
});

/** Creates a minimal session with file access and a redactor, without loading a backend. */
export const createLocalSession = async (options: SessionOptions): Promise<Pick<Session, 'files' | 'redactor' | 'maxDecodedBytes'>> => {
	const {files, redactor} = createLocalServices(options);
	return {files, redactor, maxDecodedBytes: options.maxDecodedBytes};
};
