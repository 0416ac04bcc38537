/** Entry point of the UI's worker thread. */
import {parentPort, workerData} from 'node:worker_threads';
import type {WorkerData} from './tui/runtime/worker-thread.ts';

// Node 20 needs the polyfills before any other module is evaluated.
if (!('withResolvers' in Promise)) {
	await import('./polyfills.ts');
}

const {createEffectHandlers: usesOf} = await import('./tui/runtime/effects.ts');
const {serveUseCases} = await import('./tui/runtime/worker-thread.ts');
serveUseCases(parentPort!, workerData as WorkerData, usesOf);
