import {groupOf} from '../../core/manifest/address.ts';
import {recordResource} from '../../core/object/record-resource.ts';
import type {DeniedRight, RollbackFacts} from '../../core/plan/facts.ts';
import type {Cluster, RightQuestion, ServedKind} from '../../ports/cluster.ts';

/** A manifest or hook resource that Helm will create or delete. */
export type Touched = {readonly address: string; readonly apiVersion: string; readonly kind: string; readonly verb: 'create' | 'delete'};

/** The operations that Helm will perform on resources and on the release records in `namespace`. */
type Run = {
	readonly objects: readonly Touched[];
	readonly records: ReadonlyArray<DeniedRight['verb']>;
	readonly driver: RollbackFacts['release']['driver'];
	readonly namespace: string;
};

type Question = DeniedRight & {readonly right: RightQuestion};

const onObject = ({address, apiVersion, kind, verb}: Touched, served: readonly ServedKind[]): readonly Question[] => {
	const found = served.find(entry => entry.apiVersion === apiVersion && entry.kind === kind);
	return found === undefined
		? []
		: [{
			verb,
			address,
			right: {
				verb,
				group: groupOf(apiVersion),
				resource: found.plural,
				namespace: found.namespaced ? address.split('/').at(-2) ?? '' : null,
			},
		}];
};

const onRecords = ({records, driver, namespace}: Run): readonly Question[] => records.map(verb => ({
	verb,
	address: null,
	right: {
		verb,
		group: '',
		resource: recordResource(driver),
		namespace,
	},
}));

/**
 * Returns the RBAC permissions that Helm needs and the user lacks. Each is checked once. A failed access review does
 * not count as a denial.
 */
export const readDenied = async (cluster: Cluster, run: Run, served: RollbackFacts['served'], signal: AbortSignal): Promise<readonly DeniedRight[]> => {
	const kinds = served.known ? served.value.kinds as readonly ServedKind[] : [];
	const questions = [...onRecords(run), ...run.objects.flatMap(object => onObject(object, kinds))];
	const rights = new Map(questions.map(({right}) => [JSON.stringify(right), right]));
	const answers = await cluster.may(rights.values().toArray(), signal);
	if (!answers.ok) {
		return [];
	}

	const denied = new Set(rights.keys().filter((_, index) => answers.value[index] === false));
	return questions.filter(({right}) => denied.has(JSON.stringify(right))).map(({verb, address}) => ({verb, address}));
};
