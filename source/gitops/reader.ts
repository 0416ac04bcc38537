import {getApiGroup} from '../kubernetes/resource-name.ts';
import {buildListQuery} from '../kubernetes/selectors.ts';
import type {Cluster, ServedKind} from '../kubernetes/types.ts';
import type {Redactor} from '../redact/types.ts';
import {normalizeStatusMessage} from '../shared/format.ts';
import {isMapping, type Mapping} from '../shared/json.ts';
import type {AppError} from '../shared/result.ts';
import type {FluxReference, GitOpsFacts} from './types.ts';

export type GitOpsSession = {readonly cluster: Cluster | null; readonly redactor?: Pick<Redactor, 'learnJson'>};

/** Reads kinds that may not be installed, in whichever version the cluster serves, and notes what it cannot read. */
export type OptionalKindReader = {
	/** Tries each namespace until one can be listed. Null stands for all namespaces. */
	readonly list: (
		type: {readonly apiVersion: string; readonly kind: string},
		namespaces: ReadonlyArray<string | null>,
		name?: string,
	) => Promise<readonly Mapping[]>;
	/** Returns null if it is unknown whether the object exists. */
	readonly get: (apiVersion: string, reference: FluxReference) => Promise<Mapping | 'absent' | null>;
	readonly notChecked: GitOpsFacts['notChecked'];
};

export async function createReader(
	{cluster, redactor}: GitOpsSession,
	signal: AbortSignal,
): Promise<OptionalKindReader> {
	const discovery = await cluster?.discover(signal);
	const notChecked: Array<GitOpsFacts['notChecked'][number]> = [];

	// A dump has no discovery data, but may contain the objects.
	const resolve = (apiVersion: string, kind: string): Omit<ServedKind, 'namespaced'> | undefined =>
		discovery?.ok === false
			? {apiVersion, kind, plural: kind}
			: discovery?.value.kinds.find(
					served => served.kind === kind && getApiGroup(served.apiVersion) === getApiGroup(apiVersion),
				);

	const note = (subject: string, verb: string, {code, message}: AppError): void => {
		if (code === 'forbidden') {
			notChecked.push({what: `${subject}: no permission to ${verb}`, verb});
		} else if (code !== 'not-found') {
			notChecked.push({what: `${subject}: ${normalizeStatusMessage(message)}`, verb: null});
		}
	};

	const list: OptionalKindReader['list'] = async (type, [namespace = null, ...fallbacks], name) => {
		const served = resolve(type.apiVersion, type.kind);
		if (served === undefined) {
			return [];
		}

		const {apiVersion, kind, plural} = served;
		const fieldSelector = name === undefined ? null : `metadata.name=${name}`;
		const listed = await cluster!.list(buildListQuery(apiVersion, kind, namespace, {fieldSelector}), signal);
		if (listed.ok) {
			return listed.value.filter(item => isMapping(item));
		}

		if (fallbacks.length > 0) {
			return list(type, fallbacks, name);
		}

		note(`${kind}s`, `list ${plural}.${getApiGroup(apiVersion)}`, listed.problem);
		return [];
	};

	return {
		notChecked,
		list,
		async get(apiVersion, {kind, namespace, name}) {
			const served = resolve(apiVersion, kind);
			if (served === undefined) {
				return null;
			}

			const [read] = await cluster!.read([{apiVersion: served.apiVersion, kind, namespace, name}], signal);
			if (!read!.ok) {
				note(`${kind} ${namespace}/${name}`, `get ${served.plural}`, read!.problem);
				return null;
			}

			const lookup = read!.value;
			if (lookup.found !== 'here') {
				return lookup.found === 'absent' ? 'absent' : null;
			}

			redactor?.learnJson(lookup.value);
			return isMapping(lookup.value) ? lookup.value : null;
		},
	};
}
