import {listKnownKinds, type KindScope} from '../manifest/address.ts';
import {sortForInstall, sortForUninstall} from '../manifest/install-order.ts';
import {getDocumentAddress, getUninstallPolicy, isHook} from '../manifest/objects.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import {compact} from '../shared/compact.ts';
import {chainComparisons, compareText} from '../shared/format.ts';
import {hasSequencingAnnotation} from './annotations.ts';
import {parseReadiness} from './readiness.ts';
import {batchCharts, declaresSubchartOrder} from './subcharts.ts';
import type {Batch, ChartTree, LintProblem, Operation, Resource, Sequence} from './types.ts';

export type SequenceInput = {
	readonly documents: readonly ManifestDocument[];
	/** The hooks of a release record. Without them, hooks are recognized among `documents`. */
	readonly hooks?: ReadonlyMap<ManifestDocument, Resource['hook']>;
	/** Names the manifest in the location of a document that has no `# Source:` comment. */
	readonly file: string;
	readonly namespace: string;
	readonly operation: Operation;
	readonly served?: readonly KindScope[] | null;
	readonly chart?: ChartTree | null;
	/** From the release record. Other input counts as sequenced if it uses any part of HIP-0025. */
	readonly sequenced?: boolean;
	readonly helmMajor?: 3 | 4;
};

/** As in Helm, an invalid weight counts as 0. */
const parseHook = (document: ManifestDocument): Resource['hook'] => {
	const {'helm.sh/hook': events = '', 'helm.sh/hook-weight': weight = ''} = document.annotations;
	return isHook(document)
		? {
				name: document.name ?? '',
				events: events.split(',').map(event => event.trim().toLowerCase()),
				weight: /^[+-]?\d+$/u.test(weight) ? Number(weight) : 0,
			}
		: undefined;
};

const listResources = (
	{documents, hooks, file, namespace, served = null}: SequenceInput,
	problems: LintProblem[],
): readonly Resource[] => {
	const kinds = listKnownKinds(documents, served);
	return [...documents, ...(hooks?.keys() ?? [])].flatMap(document => {
		const hook = hooks === undefined ? parseHook(document) : hooks.get(document);
		const source = document.source ?? hook?.path ?? `${file}:${document.line}`;
		if (document.content === 'invalid') {
			problems.push({
				code: 'invalid-document',
				message: document.errors.map(({message}) => message).join(' '),
				source,
			});
		}

		if (document.content === 'empty' || document.kind === null) {
			return [];
		}

		const label = `${document.kind}/${document.name ?? `${document.generateName ?? ''}*`}`;
		if (hook === undefined) {
			for (const {code, message} of parseReadiness(document).problems) {
				problems.push({code, message: `${label}: ${message}.`, source});
			}
		} else if (hasSequencingAnnotation(document)) {
			const message = `${label} is a hook, so its sequencing annotations are ignored. Use helm.sh/hook-weight.`;
			problems.push({code: 'ignored-annotation', message, source});
		}

		return [{address: getDocumentAddress(document, namespace, kinds) ?? label, label, source, document, hook}];
	});
};

const outsideGraph = {chart: null, groups: [], dependsOn: []};

/** Helm runs hooks one at a time, by weight and then by name. */
const batchHooks = (resources: readonly Resource[], event: string): readonly Batch[] =>
	resources
		.filter(({hook}) => hook?.events.includes(event))
		.toSorted((a, b) => chainComparisons(a.hook!.weight - b.hook!.weight, compareText(a.hook!.name, b.hook!.name)))
		.map(resource => ({
			...outsideGraph,
			type: 'hook',
			event,
			title: `${event} hook, weight ${resource.hook!.weight}`,
			objects: [resource],
		}));

const batchKinds = (resources: readonly Resource[], {operation, helmMajor = 4}: SequenceInput): readonly Batch[] => {
	const kinds = Map.groupBy(
		resources.filter(({hook}) => hook === undefined),
		({document}) => document.kind!,
	);
	return (operation === 'delete' ? sortForUninstall : sortForInstall)(
		[...kinds].map(([kind, objects]) => ({kind, objects})),
		helmMajor,
	).map(({kind, objects}) => ({...outsideGraph, type: 'kind', title: kind, objects}));
};

/** With these problems, a sequencing Helm cannot build an order at all. */
const fatalCodes = new Set<LintProblem['code']>(['cycle', 'multiple-groups', 'missing-subchart', 'ambiguous-subchart']);

/** Computes the order in which Helm applies or deletes a manifest, and lints its sequencing annotations. */
export const buildSequence = (input: SequenceInput): Sequence => {
	const {operation, chart = null} = input;
	const problems: LintProblem[] = [];
	const resources = listResources(input, problems);
	const isAnnotated =
		resources.some(({hook, document}) => hook === undefined && hasSequencingAnnotation(document)) ||
		(chart !== null && declaresSubchartOrder(chart));
	const ordered = isAnnotated || input.sequenced ? batchCharts(resources, chart, problems) : [];
	const isDelete = operation === 'delete';
	const isInvalid = problems.some(({code}) => fatalCodes.has(code));
	const sequenced = (input.sequenced ?? isAnnotated) && !(isDelete && isInvalid);
	const isKept = ({hook, document}: Resource): boolean =>
		isDelete && hook === undefined && getUninstallPolicy(document) !== null;
	const kept = resources.filter(resource => isKept(resource));
	const batches = [
		...batchHooks(resources, `pre-${operation}`),
		...(sequenced ? (isDelete ? ordered.toReversed() : ordered) : batchKinds(resources, input)),
		...batchHooks(resources, `post-${operation}`),
	]
		.map(batch => ({...batch, objects: batch.objects.filter(resource => !isKept(resource))}))
		.filter(({objects}) => objects.length > 0);
	const otherHooks = resources.filter(({hook}) => hook?.events.every(event => !event.endsWith(`-${operation}`)));
	const list = (items: readonly Resource[]): string => items.map(({label}) => label).join(', ');
	const notes = compact([
		sequenced
			? 'No released Helm implements this order (HIP-0025).'
			: 'Not sequenced: Helm goes kind by kind and does not wait in between.',
		isAnnotated &&
			input.sequenced === false &&
			'The Helm that wrote this record ignored the sequencing annotations.',
		isInvalid &&
			(isDelete
				? 'The dependencies are invalid, so an uninstall falls back to the order by kind.'
				: 'The dependencies are invalid, so a sequencing Helm would reject this chart.'),
		kept.length > 0 && `Not deleted because of helm.sh/resource-policy: ${list(kept)}.`,
		otherHooks.length > 0 && `Hooks that do not run on ${operation}: ${list(otherHooks)}.`,
	]);
	return {sequenced, operation, batches, problems, notes};
};
