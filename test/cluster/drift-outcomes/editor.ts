/** An editor for `kubectl edit` that applies the edits in `HELM_TRIAGE_EDITS` to the given JSON file. */
import {readFileSync, writeFileSync} from 'node:fs';
import process from 'node:process';

type Json = Record<string, unknown>;
type Step = string | number | {readonly keys: ReadonlyArray<readonly [string, unknown]>};

/** A path and its new value. Without a value, the field is removed. */
export type Edit = readonly [path: readonly Step[], value?: unknown];

const resolveStep = (list: readonly Json[], step: Step): string | number =>
	typeof step === 'object' ? list.findIndex(item => step.keys.every(([name, value]) => item[name] === value)) : step;

const applyEdit = (object: Json, [path, ...values]: Edit): void => {
	let parent: Json = object;
	for (const step of path.slice(0, -1)) {
		const key = resolveStep(parent as unknown as Json[], step);
		parent[key] ??= {};
		parent = parent[key] as Json;
	}

	const last = resolveStep(parent as unknown as Json[], path.at(-1)!);
	if (values.length > 0) {
		parent[last] = values[0];
	} else if (Array.isArray(parent)) {
		parent.splice(Number(last), 1);
	} else {
		// eslint-disable-next-line @typescript-eslint/no-dynamic-delete -- the field is data
		delete parent[last];
	}
};

const file = process.argv[2];
const editsJson = process.env['HELM_TRIAGE_EDITS'];
if (file !== undefined && editsJson !== undefined) {
	const edits = JSON.parse(editsJson) as Readonly<Record<string, readonly Edit[]>>;
	const read = JSON.parse(readFileSync(file, 'utf8')) as Json & {items?: Json[]};
	for (const object of read.items ?? [read]) {
		const {name} = object['metadata'] as {name: string};
		for (const edit of edits[`${object['kind'] as string}/${name}`] ?? []) {
			applyEdit(object, edit);
		}
	}

	writeFileSync(file, JSON.stringify(read, null, 4));
}
