import {readFileSync} from 'node:fs';
import path from 'node:path';
import type {ExplainFinding, ExtractedNames} from '../../source/explain/types.ts';
import {parseResourceAddress} from '../../source/manifest/address.ts';

/** An error message with its expected rule and names. `form` identifies the program that prints it. */
export type Message = ExtractedNames &
	Pick<ExplainFinding, 'row' | 'alternatives'> & {readonly form: string; readonly text: string};

const folder = path.join(import.meta.dirname, '../../fixtures/errors');

const read = (name: string): unknown =>
	JSON.parse(readFileSync(path.join(folder, name), 'utf8'), (key, value: unknown) =>
		key === 'object' && typeof value === 'string' ? parseResourceAddress(value) : value,
	);

export const messages = read('messages.json') as readonly Message[];

/** Errors as other tools log them, with all expected rules and the names in the first finding. */
export const variants = read('variants.json') as ReadonlyArray<
	ExtractedNames & {readonly form: string; readonly text: string; readonly rows: readonly string[]}
>;

/** Harmless log lines that resemble release errors. */
export const nearMisses = read('near-misses.json') as readonly string[];

export const readLogFixture = (name: string): string => readFileSync(path.join(folder, 'logs', name), 'utf8');

export const pickNames = ({release, namespace, object, path: field, manager}: ExtractedNames): ExtractedNames => ({
	release,
	namespace,
	object,
	path: field,
	manager,
});
