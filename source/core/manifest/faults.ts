import type {Chunk} from './chunks.ts';
import type {PositionAt} from './position.ts';
import type {ManifestFault, ManifestFaultCode} from './types.ts';

const harmless: ReadonlySet<ManifestFaultCode> = new Set(['rounded-number', 'ambiguous-key']);

/** Whether the error prevents Helm from building the manifest. The other errors only mark a value as unreliable. */
export const stopsHelm = ({code}: ManifestFault): boolean => !harmless.has(code);

/**
 * Helm splits a manifest at `---text`, but its resource builder then fails with `invalid Yaml document separator`
 * (verified on Helm 3.22.0 and 4.3.1).
 */
export const gluedFaults = (chunk: Chunk): readonly ManifestFault[] => chunk.glued
	? [{code: 'glued-separator', message: 'Content follows the document separator on the same line (---text).', line: chunk.line, column: 4}]
	: [];

const most = 10;

export type ValueFault = {readonly offset: number; readonly fault: ManifestFault};

/** Reports integers and keys for which Helm may see a different value than this parser. */
export const valueFaults = ({rounded, ambiguous}: {readonly rounded: readonly number[]; readonly ambiguous: readonly number[]}, at: PositionAt): readonly ValueFault[] => {
	const fault = (code: ManifestFaultCode, message: string) => (offset: number): ValueFault => ({offset, fault: {code, message, ...at(offset)}});
	return [
		...rounded.slice(0, most).map(fault('rounded-number', 'An integer is too large for helm-triage to compare exactly.')),
		...ambiguous.slice(0, most).map(fault('ambiguous-key', 'Two keys convert to the same string, so Helm picks one of them at random.')),
	];
};
