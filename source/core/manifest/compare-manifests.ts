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

type Line = {readonly end: number; readonly text: string};

/** Skips blank lines and comments. Returns null at the end of the text. */
const nextLine = (text: string, from: number): Line | null => {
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
const saysSame = (one: string, other: string): boolean => {
	if (one === other) {
		return true;
	}

	let [own, theirs] = [nextLine(one, 0), nextLine(other, 0)];
	while (own !== null && theirs !== null && own.text === theirs.text) {
		own = nextLine(one, own.end);
		theirs = nextLine(other, theirs.end);
	}

	return own === null && theirs === null;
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
	const same = new Set(kept.filter(({address, document}) => saysSame(before.get(address)!.document.text, document.text)));
	return {
		created: target.filter(({address}) => !before.has(address)),
		changed: kept.filter(object => !same.has(object)),
		same: kept.filter(object => same.has(object)),
		dropped: current.filter(({address}) => !after.has(address)),
		before,
	};
};
