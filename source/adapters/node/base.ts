/** Re-exports the adapters that every session needs, so that startup loads them as one chunk. */
export {systemClock} from './clock.ts';
export {defaultConfigFile} from './config-file.ts';
export {createFileSystem} from './file-system.ts';
export {newSessionKey} from './session-key.ts';
