import {fileURLToPath} from 'node:url';
import {defaultConfig} from '../../../source/config/types.ts';
import {openDirectory} from '../../../source/offline/files/open.ts';
import {createMemoryBackend, type MemoryBackend} from '../../../source/offline/memory/backend.ts';
import type {Scenario} from '../../../source/offline/scenario.ts';
import {createRedactor} from '../../../source/redact/redactor.ts';
import type {Session} from '../../../source/session/types.ts';
import {readInput} from '../../../source/shared/read-input.ts';
import {manualClock, type ManualClock} from './manual-clock.ts';

export type DemoSession = {readonly session: Session; readonly clock: ManualClock; readonly memory: MemoryBackend};

const load = async (name: string): Promise<Scenario> => {
	const folder = fileURLToPath(new URL(`../../../fixtures/scenarios/${name}`, import.meta.url));
	const opened = await openDirectory(folder, {
		readInput,
		maxFileBytes: 64 * 1024 * 1024,
		maxDecodedBytes: 64 * 1024 * 1024,
	});
	if (!opened.ok || opened.value.recording === null) {
		throw new Error(`${name} is not a scenario`);
	}

	const scenario = await opened.value.recording.load(new AbortController().signal);
	if (!scenario.ok) {
		throw new Error(scenario.problem.message);
	}

	return scenario.value;
};

const loaded = new Map<string, Promise<Scenario>>();

const loadOnce = async (name: string): Promise<Scenario> => {
	const scenario = loaded.get(name) ?? load(name);
	loaded.set(name, scenario);
	return scenario;
};

/** Creates a fresh in-memory session with a manual clock, from a folder in `fixtures/scenarios`. */
export const demoSession = async (
	changes: Partial<Session> = {},
	edit: (scenario: Scenario) => Scenario = scenario => scenario,
	name = 'mixed-releases',
): Promise<DemoSession> => {
	const scenario = edit(await loadOnce(name));
	const clock = manualClock();
	const memory = createMemoryBackend(scenario, {clock, namespace: null, driver: null});
	return {
		clock,
		memory,
		session: {
			backend: 'demo',
			location: {
				context: scenario.context,
				server: scenario.server,
				namespace: scenario.namespace,
				allNamespaces: true,
				mark: 'DEMO',
				helmFlags: [],
			},
			driver: null,
			store: memory.store,
			writer: memory.writer,
			objects: memory.objects,
			cluster: memory.cluster,
			helm: memory.helm,
			clock: memory.clock,
			files: memory.files,
			redactor: createRedactor(new TextEncoder().encode('frames')),
			cache: new Map(),
			config: defaultConfig,
			connectionFlags: ['--demo'],
			readOnly: false,
			staleAfter: 900,
			// A watch would never end on a manual clock.
			watchFor: 0,
			watchAfterAction: 60,
			clientDead: null,
			maxDecodedBytes: 64 * 1024 * 1024,
			...changes,
		},
	};
};
