/** Reads and writes Kubernetes objects as plain data. The oracle must not depend on the product's helpers for this. */

export type Fields = Record<string, unknown>;

export type Resource = Fields & {
	apiVersion: string;
	kind: string;
	metadata: Fields & {
		name: string;
		namespace?: string;
		uid?: string;
		deletionTimestamp?: string;
		labels?: Record<string, string>;
		annotations?: Record<string, string>;
		ownerReferences?: Array<{apiVersion: string; kind: string; name: string; uid: string}>;
	};
};

export type Path = ReadonlyArray<string | number>;

export const isFields = (value: unknown): value is Fields =>
	typeof value === 'object' && value !== null && !Array.isArray(value);

export const isList = (value: unknown): value is unknown[] => Array.isArray(value);

const toPath = (path: Path | string): Path => (typeof path === 'string' ? path.split('.') : path);

/** A path given as text is split at dots. */
export function getAt(root: unknown, path: Path | string): unknown {
	let value = root;
	for (const key of toPath(path)) {
		value = (value as Fields | undefined)?.[key];
	}

	return value;
}

/** Creates missing parents. An undefined value removes the field. */
export function setAt(root: Fields, path: Path | string, value: unknown): void {
	const [key, ...rest] = toPath(path);
	if (rest.length > 0) {
		if (value !== undefined || root[key!] !== undefined) {
			root[key!] ??= {};
			setAt(root[key!] as Fields, rest, value);
		}
	} else if (value === undefined) {
		Reflect.deleteProperty(root, key!);
	} else {
		root[key!] = value;
	}
}

/** Example: `Deployment.apps/NAMESPACE/NAME`, as in plans. */
export const getAddress = ({apiVersion, kind, metadata: {namespace, name}}: Resource): string =>
	[[kind, ...apiVersion.split('/').slice(0, -1)].join('.'), namespace, name].filter(Boolean).join('/');

/** Example: `Deployment/web`, as on the command line. */
export const getLabel = ({kind, metadata}: Resource): string => `${kind}/${metadata.name}`;
