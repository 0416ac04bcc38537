/** Compares rendered manifests field by field. */
import {compareDocuments, pairDocuments, resolveDocumentAddresses, type AddressedDocument} from '../diff/documents.ts';
import {createObjectDiffRedactor} from '../diff/format.ts';
import type {ObjectDiff} from '../diff/types.ts';
import type {Release} from '../helm/types.ts';
import {splitManifest, splitRawDocuments} from '../manifest/split.ts';
import type {Redactor} from '../redact/types.ts';
import type {LocatedChange} from '../shared/diff/change.ts';
import {formatFieldPath, formatPathScalar, isPathPrefix} from '../shared/field-path.ts';
import type {JsonValue} from '../shared/json.ts';
import {listLeaves} from './paths.ts';

/** Unredacted. An empty path means the whole resource. */
export type RenderedChange = LocatedChange & {
	readonly kind: string;
	readonly name: string;
	readonly difference: ObjectDiff;
};

export const joinManifests = (release: Release | null): string =>
	release === null ? '' : [release, ...release.hooks].map(({manifest}) => manifest).join('\n---\n');

/** Parses only the documents whose text differs. `namespace` is that of the resources that name none. */
export function listChangedFields(before: string, after: string, namespace: string | null): readonly RenderedChange[] {
	const read = (manifest: string, other: string): readonly AddressedDocument[] => {
		const unchanged = new Set(splitRawDocuments(other).map(({text}) => text));
		return resolveDocumentAddresses(
			{manifest: splitManifest(manifest, text => !unchanged.has(text)), hooks: [], namespace: namespace ?? ''},
			[],
		);
	};

	return pairDocuments(read(before, after), read(after, before)).flatMap(pair => {
		const difference = compareDocuments(pair);
		const {kind, name} = (difference.before ?? difference.after)!;
		return difference.changes.map(change => ({...change, kind: kind ?? '', name: name ?? '', difference}));
	});
}

/** Whether `inner` is the field `outer` or lies inside it. */
export const containsField = (outer: RenderedChange, inner: RenderedChange): boolean =>
	outer.kind === inner.kind && outer.name === inner.name && isPathPrefix(outer.path, inner.path);

export const isChecksumField = ({path}: RenderedChange): boolean =>
	/annotations.*(?:checksum|hash)/iu.test(formatFieldPath(path));

/** Whether one of the scalars in `value` appears in `content`, and not as part of a longer word or number. */
export function mentionsValue(content: JsonValue, value: JsonValue): boolean {
	const listTexts = (root: JsonValue): readonly string[] =>
		listLeaves([root], true).flatMap(leaf =>
			typeof leaf.value === 'object' || leaf.value === '' ? [] : [String(leaf.value)],
		);
	const text = listTexts(content).join('\n');
	return listTexts(value).some(wanted => {
		const parts = text.split(wanted);
		return parts.slice(1).some((after, index) => !/[\w.-]/u.test(parts[index]!.slice(-1) + after.charAt(0)));
	});
}

export const formatField = ({kind, name, path}: Pick<RenderedChange, 'kind' | 'name' | 'path'>): string =>
	`${kind}/${name} ${formatFieldPath(path)}`.trimEnd();

const maxQuotedLength = 60;

/** Example: `Ingress/web spec.rules[0].host a.test → b.test`. */
export function describeFieldChange(redactor: Pick<Redactor, 'json' | 'fingerprint'>, field: RenderedChange): string {
	if (field.change !== 'changed') {
		return `${formatField(field)} is ${field.change}`;
	}

	const {before, after} = createObjectDiffRedactor(redactor, field.difference)(field);
	const texts = [before, after].map(side => (side === '' ? '""' : formatPathScalar(side)));
	const isShort = texts.every(text => text.length <= maxQuotedLength && !text.includes('\n'));
	return `${formatField(field)}${isShort ? ` ${texts.join(' → ')}` : ' is changed'}`;
}
