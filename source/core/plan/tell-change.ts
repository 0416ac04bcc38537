import {diffLines} from '../diff/lines.ts';
import {told, type ToldLine} from '../print/told.ts';
import type {JsonValue} from '../record/types.ts';
import type {Redactor} from '../redact/redactor.ts';
import {counted} from '../text/plural.ts';
import type {PlannedChange} from './types.ts';

/** True for record fields that contain YAML: the release manifest and hook manifests. */
const isManifest = (path: string): boolean => path === 'manifest' || /^hooks\.\d+\.manifest$/v.test(path);

const textsIn = ({path, from, to}: PlannedChange): {readonly from: string; readonly to: string} | null => isManifest(path) && typeof from === 'string' && typeof to === 'string' ? {from, to} : null;

const roles = {'-': 'before', '+': 'after', ' ': 'quiet', '@': 'quiet'} as const;

const most = 400;

/** Returns a redacted line diff of a manifest change. Returns null for other fields, which fit on one line. */
export function tellManifestChange(change: PlannedChange, redactor: Pick<Redactor, 'yaml'>): readonly ToldLine[] | null {
	const texts = textsIn(change);
	if (texts === null) {
		return null;
	}

	const before = redactor.yaml(texts.from);
	const lines = diffLines(before, redactor.yaml(texts.to));
	const size = (text: string): string => counted(text.trimEnd().split('\n').length, 'line');
	if (lines === null) {
		return [told(`${change.path}: ${size(texts.from)} before, ${size(texts.to)} after, too different to show line by line`, 'attention', true)];
	}

	return [
		told(`${change.path}:`, 'plain', true),
		...lines.slice(0, most).map(({mark, text}) => mark === '@' ? told(text, 'quiet') : told(`${mark} ${text}`, roles[mark])),
		...lines.length > most ? [told(`${counted(lines.length - most, 'more line')} in the diff`, 'quiet')] : [],
	];
}

/** Redacts both sides of a manifest change. Other changes are returned as they are. */
export const redactedChange = (change: PlannedChange, redactor: Pick<Redactor, 'yaml'>): {readonly from: JsonValue; readonly to: JsonValue} => {
	const texts = textsIn(change);
	return texts === null ? change : {from: redactor.yaml(texts.from), to: redactor.yaml(texts.to)};
};

/** Summarizes a change for the journal, which must not contain manifests. */
export const changeInWords = (change: PlannedChange, redactor: Pick<Redactor, 'text'>): string => {
	const {path, from, to} = change;
	const texts = textsIn(change);
	return texts === null ? `${path}: ${redactor.text(JSON.stringify(from))} to ${redactor.text(JSON.stringify(to))}` : `${path}: ${counted(texts.from.length, 'character')} to ${texts.to.length}`;
};
