import {diffLines} from '../diff/lines.ts';
import {createStyledLine, type StyledLine} from '../print/told.ts';
import type {JsonValue} from '../record/types.ts';
import type {Redactor} from '../redact/redactor.ts';
import {formatCount} from '../text/plural.ts';
import type {PlannedChange} from './types.ts';

/** True for record fields that contain YAML: the release manifest and hook manifests. */
const isManifestField = (path: string): boolean => path === 'manifest' || /^hooks\.\d+\.manifest$/v.test(path);

const getManifestTexts = ({path, from, to}: PlannedChange): {readonly from: string; readonly to: string} | null => isManifestField(path) && typeof from === 'string' && typeof to === 'string' ? {from, to} : null;

const diffLineStyles = {'-': 'before', '+': 'after', ' ': 'quiet', '@': 'quiet'} as const;

const maxManifestDiffLines = 400;

/** Returns a redacted line diff of a manifest change. Returns null for other fields, which fit on one line. */
export function formatManifestChange(change: PlannedChange, redactor: Pick<Redactor, 'yaml'>): readonly StyledLine[] | null {
	const texts = getManifestTexts(change);
	if (texts === null) {
		return null;
	}

	const before = redactor.yaml(texts.from);
	const lines = diffLines(before, redactor.yaml(texts.to));
	const formatLineCount = (text: string): string => formatCount(text.trimEnd().split('\n').length, 'line');
	if (lines === null) {
		return [createStyledLine(`${change.path}: ${formatLineCount(texts.from)} before, ${formatLineCount(texts.to)} after, too different to show line by line`, 'attention', true)];
	}

	return [
		createStyledLine(`${change.path}:`, 'plain', true),
		...lines.slice(0, maxManifestDiffLines).map(({mark, text}) => mark === '@' ? createStyledLine(text, 'quiet') : createStyledLine(`${mark} ${text}`, diffLineStyles[mark])),
		...lines.length > maxManifestDiffLines ? [createStyledLine(`${formatCount(lines.length - maxManifestDiffLines, 'more line')} in the diff`, 'quiet')] : [],
	];
}

/** Redacts both sides of a manifest change. Other changes are returned as they are. */
export const redactPlannedChange = (change: PlannedChange, redactor: Pick<Redactor, 'yaml'>): {readonly from: JsonValue; readonly to: JsonValue} => {
	const texts = getManifestTexts(change);
	return texts === null ? change : {from: redactor.yaml(texts.from), to: redactor.yaml(texts.to)};
};

/** Summarizes a change for the journal, which must not contain manifests. */
export const summarizePlannedChange = (change: PlannedChange, redactor: Pick<Redactor, 'text'>): string => {
	const {path, from, to} = change;
	const texts = getManifestTexts(change);
	return texts === null ? `${path}: ${redactor.text(JSON.stringify(from))} to ${redactor.text(JSON.stringify(to))}` : `${path}: ${formatCount(texts.from.length, 'character')} to ${texts.to.length}`;
};
