import {isFields, isList, type Path} from './objects.ts';

/** Matches one segment of `spec.ports[port=53,protocol=UDP].name`, `labels["a.b/c"]`, `args[0]` or `finalizers[=a]`. */
const segmentPattern = /\[(?<quoted>"[^"]*")\]|\[(?<selector>[^\]]*)\]|(?<key>[^.\[]+)/gv;

function findItem(items: readonly unknown[], selector: string): number {
	if (/^\d+$/v.test(selector)) {
		return Number(selector) < items.length ? Number(selector) : -1;
	}

	const keys = selector.split(',').map(pair => pair.split('='));
	return items.findIndex(item =>
		isFields(item) ? keys.every(([name, value]) => String(item[name!]) === value) : `=${String(item)}` === selector,
	);
}

/** Resolves a field path of a plan to keys and indexes. Returns null if the object lacks the field. */
export function resolvePlanPath(root: unknown, text: string): Path | null {
	const path: Array<string | number> = [];
	let value = root;
	for (const {groups} of text.matchAll(segmentPattern)) {
		const {quoted, selector, key} = groups!;
		if (selector === undefined) {
			const name = key ?? (JSON.parse(quoted!) as string);
			path.push(name);
			value = isFields(value) ? value[name] : undefined;
		} else {
			const items = isList(value) ? value : [];
			const index = findItem(items, selector);
			path.push(index);
			value = items[index];
		}
	}

	return value === undefined ? null : path;
}
