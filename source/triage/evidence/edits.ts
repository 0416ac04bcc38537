/** The changes that anything but Helm made to the resources of a release. */
import {getSidePath} from '../../drift/location.ts';
import {createDriftRedactors} from '../../drift/redact.ts';
import {describeFieldManager, helmManager, isPersonManager} from '../../drift/managed-fields/managers.ts';
import type {FieldLocation, FieldOwner, ObjectDrift} from '../../drift/types.ts';
import type {Release} from '../../helm/types.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {createFieldChange, type FieldChange} from '../../shared/diff/change.ts';
import {formatFieldPath, type FieldPath} from '../../shared/field-path.ts';
import {asMapping, isJsonEqual, isMapping} from '../../shared/json.ts';
import {toReference} from '../causes/cause.ts';
import {wasDeletedByPlan} from '../facts/unfinished-plan.ts';
import {listLiveResources} from '../facts/workloads.ts';
import type {Facts} from '../types.ts';
import {flattenChange, splitIntoLines, type SuspectChange} from './field-changes.ts';
import type {ManualEdit} from '../timeline-entry.ts';

type FieldEdit = Omit<ManualEdit, 'resource'> & FieldLocation;

export function nameWriter(owner: Omit<FieldOwner, 'time' | 'label'> | null): string {
	const name = owner && (describeFieldManager(owner) ?? owner.manager);
	if (name === null) {
		return 'Outside Helm';
	}

	return owner?.isGuess ? `perhaps ${name}` : name;
}

/** What controllers and kubectl note on a resource for their own use. */
const isBookkeeping = ({path, blame}: FieldEdit): boolean =>
	path[0] === 'metadata' &&
	(!isPersonManager(blame?.manager) || formatFieldPath(path).includes('last-applied-configuration'));

/** Ports and mounts are identified by their number and path, so editing that looks like a removal and an addition. */
function mergeReplacedItems(edits: readonly FieldEdit[]): readonly FieldEdit[] {
	const groups = Map.groupBy(edits, edit => {
		const item = edit.after ?? edit.before;
		return edit.change !== 'changed' && typeof edit.path.at(-1) === 'object' && isMapping(item)
			? JSON.stringify([formatFieldPath(edit.path.slice(0, -1)), item['name']])
			: edit;
	});
	return [...groups.values()].flatMap(group => {
		const [removed, added] = (['removed', 'added'] as const).map(type => group.find(({change}) => change === type));
		if (group.length !== 2 || removed === undefined || added === undefined) {
			return group;
		}

		// The live item also has the defaults of the API server.
		const fields = Object.keys(asMapping(removed.before)).flatMap(key => {
			const [before, after] = [removed.before, added.after].map(item => asMapping(item)[key] ?? null);
			const locations = {
				before: [...getSidePath(removed, 'before'), key],
				after: [...getSidePath(added, 'after'), key],
			};
			return isJsonEqual(before!, after!)
				? []
				: {...createFieldChange([...added.path, key], before!, after!), locations, blame: added.blame};
		});
		return fields.length > 0 ? fields : group;
	});
}

function listResourceEdits(resource: ObjectDrift): readonly FieldEdit[] {
	if (resource.state === 'missing') {
		return [{path: [], change: 'removed', before: null, after: null, blame: null}];
	}

	// Kubernetes itself fills in such fields as the volume of a claim.
	const added = resource.extras.filter(
		extra =>
			typeof extra.blame?.manager === 'string' &&
			!/^kube-|^kubelet$/u.test(extra.blame.manager) &&
			!isBookkeeping(extra),
	);
	return mergeReplacedItems([...resource.changes, ...added]);
}

/** Includes fields that the chart does not set. */
export function listManualEdits(facts: Facts): readonly ManualEdit[] {
	// After a failed operation, a difference may only mean that Helm did not get to the resource.
	const isApplied = getLastRevision(facts.history)?.status === 'deployed';
	const isByPerson = (blame: FieldOwner | null): boolean => isPersonManager(blame?.manager) && !blame?.isGuess;
	return listLiveResources(facts)
		.filter(resource => !wasDeletedByPlan(facts, resource))
		.flatMap(resource => listResourceEdits(resource).map(edit => ({...edit, resource})))
		.filter(({blame}) => (isApplied || isByPerson(blame)) && blame?.manager !== helmManager);
}

export const isRestart = ({path, after}: FieldChange): boolean =>
	`${formatFieldPath(path)} ${JSON.stringify(after)}`.includes('/restartedAt');

/** Splits an edit into fields and lines, so that it is ranked and shown like the changes of a revision. */
export function listEditedFields(facts: Facts, manual: ManualEdit, release: Release): readonly SuspectChange[] {
	const {resource, path, change, before, after} = manual;
	const {document, live} = resource;
	const redact = createDriftRedactors(facts.redactor, resource);
	const context = {
		suspect: {resource: toReference(resource), relation: 'input'},
		documents: {before: document, after: document && {...document, value: live, text: JSON.stringify(live)}},
		releases: {before: release, after: release},
	} as const;
	return flattenChange({path, change, before, after, locations: {before: null, after: null}}).flatMap(part => {
		const locate = (side: 'before' | 'after'): FieldPath => [
			...getSidePath(manual, side),
			...part.path.slice(path.length),
		];
		const redacted = {
			...part,
			before: redact.stored(locate('before'), part.before),
			after: redact.live(locate('after'), part.after),
		};
		return splitIntoLines({...part, ...context, redacted});
	});
}
