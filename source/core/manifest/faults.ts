import type {RawDocument} from './chunks.ts';
import type {PositionResolver} from './position.ts';
import type {ManifestError, ManifestErrorCode} from './types.ts';

const nonBlockingErrorCodes: ReadonlySet<ManifestErrorCode> = new Set(['rounded-number', 'ambiguous-key']);

/** Whether the error prevents Helm from building the manifest. The other errors only mark a value as unreliable. */
export const blocksHelmBuild = ({code}: ManifestError): boolean => !nonBlockingErrorCodes.has(code);

/**
 * Helm splits a manifest at `---text`, but its resource builder then fails with `invalid Yaml document separator`
 * (verified on Helm 3.22.0 and 4.3.1).
 */
export const findSeparatorErrors = (rawDocument: RawDocument): readonly ManifestError[] => rawDocument.glued
	? [{code: 'glued-separator', message: 'Content follows the document separator on the same line (---text).', line: rawDocument.line, column: 4}]
	: [];

const maxErrorsPerCode = 10;

export type ValueWarning = {readonly offset: number; readonly fault: ManifestError};

/** Reports integers and keys for which Helm may see a different value than this parser. */
export const listValueWarnings = ({rounded, ambiguous}: {readonly rounded: readonly number[]; readonly ambiguous: readonly number[]}, resolvePosition: PositionResolver): readonly ValueWarning[] => {
	const createWarning = (code: ManifestErrorCode, message: string) => (offset: number): ValueWarning => ({offset, fault: {code, message, ...resolvePosition(offset)}});
	return [
		...rounded.slice(0, maxErrorsPerCode).map(createWarning('rounded-number', 'An integer is too large for helm-triage to compare exactly.')),
		...ambiguous.slice(0, maxErrorsPerCode).map(createWarning('ambiguous-key', 'Two keys convert to the same string, so Helm picks one of them at random.')),
	];
};
