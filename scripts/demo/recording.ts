import {readFile} from 'node:fs/promises';
import path from 'node:path';
import {parseAllDocuments} from 'yaml';
import type {ServedKind} from '../../source/kubernetes/types.ts';
import type {ApiObject} from './objects.ts';

export const scenariosDirectory = path.join(import.meta.dirname, '../../fixtures/scenarios');

export type Recording = {
	readonly records: readonly ApiObject[];
	/** Live resources and events. */
	readonly objects: readonly ApiObject[];
	readonly facts: {
		readonly helmVersion: string;
		readonly kubernetesVersion: string;
		readonly kinds: readonly ServedKind[];
	};
};

const readYamlObjects = async (file: string): Promise<readonly ApiObject[]> =>
	parseAllDocuments(await readFile(file, 'utf8')).map(document => document.toJS() as ApiObject);

export const readRecording = async (name: string): Promise<Recording> => {
	const file = (fileName: string): string => path.join(scenariosDirectory, name, fileName);
	const events = readYamlObjects(file('events.yaml')).catch((error: unknown) => {
		// A recording without events has no events file.
		if ((error as NodeJS.ErrnoException).code === 'ENOENT') {
			return [];
		}

		throw error;
	});
	return {
		records: await readYamlObjects(file('records.yaml')),
		objects: [...(await readYamlObjects(file('objects.yaml'))), ...(await events)],
		facts: JSON.parse(await readFile(file('scenario.json'), 'utf8')) as Recording['facts'],
	};
};
