import type {ManifestObject} from './objects.ts';

/** What a rollback from the current manifest to the target manifest does to each resource. */
export type ManifestChanges = {
	/** Only in the target manifest. */
	readonly created: readonly ManifestObject[];
	/** In both manifests, with different content. */
	readonly changed: readonly ManifestObject[];
	/** In both manifests, with the same content. */
	readonly same: readonly ManifestObject[];
	/** Only in the current manifest, so Helm deletes them. */
	readonly dropped: readonly ManifestObject[];
	/** The resources of the current manifest by address. Helm uses them as the original when computing patches. */
	readonly before: ReadonlyMap<string, ManifestObject>;
};

type ContentLine = {readonly end: number; readonly text: string};

/** Skips blank lines and comments. Returns null at the end of the text. */
const findNextContentLine = (text: string, from: number): ContentLine | null => {
	for (let start = from; start < text.length;) {
		const found = text.indexOf('\n', start);
		const end = found === -1 ? text.length : found + 1;
		const line = text.slice(start, end).trimEnd();
		if (line !== '' && !line.trimStart().startsWith('#')) {
			return {end, text: line};
		}

		start = end;
	}

	return null;
};

/** Ignores comments, blank lines and trailing whitespace, which differ between Helm versions for the same chart. */
const hasSameContent = (left: string, right: string): boolean => {
	if (left === right) {
		return true;
	}

	let [leftLine, rightLine] = [findNextContentLine(left, 0), findNextContentLine(right, 0)];
	while (leftLine !== null && rightLine !== null && leftLine.text === rightLine.text) {
		leftLine = findNextContentLine(left, leftLine.end);
		rightLine = findNextContentLine(right, rightLine.end);
	}

	return leftLine === null && rightLine === null;
};

/**
 * Compares the current manifest with a rollback target, keeping the order of the target.
 * Resources match by group, kind, namespace and name, so a version change does not recreate one (verified on Helm
 * 3.22.0 and 4.3.1 with HorizontalPodAutoscaler v1 and v2).
 */
export const compareManifests = (current: readonly ManifestObject[], target: readonly ManifestObject[]): ManifestChanges => {
	const before = new Map(current.map(object => [object.address, object]));
	const after = new Set(target.map(({address}) => address));
	const kept = target.filter(({address}) => before.has(address));
	const same = new Set(kept.filter(({address, document}) => hasSameContent(before.get(address)!.document.text, document.text)));
	return {
		created: target.filter(({address}) => !before.has(address)),
		changed: kept.filter(object => !same.has(object)),
		same: kept.filter(object => same.has(object)),
		dropped: current.filter(({address}) => !after.has(address)),
		before,
	};
};
