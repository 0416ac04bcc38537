import {findFieldOwner} from '../../drift/fields/blame.ts';
import {readManagedFields} from '../../drift/fields/managed-fields.ts';
import {readHelmOwnership} from '../../drift/marks.ts';
import {splitJsonPointer} from '../../object/json-patch.ts';
import {parseLiveObjectMetadata} from '../../object/live-object.ts';
import type {Blocker} from '../stops/stop.ts';
import type {ObjectPatch, PlannedField, PlannedObject} from '../types.ts';
import type {AdoptTarget} from './types.ts';

const listPatchedFields = ({live}: AdoptTarget, patch: ObjectPatch): readonly PlannedField[] => {
	const entries = readManagedFields(live);
	return patch.changes.map(({pointer, from, to}) => ({
		path: splitJsonPointer(pointer),
		live: from,
		wanted: to,
		outcome: 'restored',
		reason: '',
		owner: from === null ? null : findFieldOwner(entries, splitJsonPointer(pointer)),
		taken: false,
	}));
};

const describeOwnership = ({owner, marked: annotatedRelease, listedBy, listedHere}: AdoptTarget): string => {
	const listed = listedHere.length === 0 ? '' : `; ${listedHere.length === 1 ? 'revision' : 'revisions'} ${listedHere.join(' and ')} of this release ${listedHere.length === 1 ? 'lists' : 'list'} it`;
	switch (owner.kind) {
		case 'this-release': {
			return `it has the ownership metadata of this release${listed}`;
		}

		case 'other-release': {
			const states = {
				live: '',
				uninstalled: ', which was uninstalled with --keep-history',
				none: ', which has no release records',
				unknown: ', whose release records were not read',
			} as const;
			return `it has the ownership metadata of release ${owner.namespace}/${owner.name}${annotatedRelease === null ? '' : states[annotatedRelease.state]}${listed}`;
		}

		case 'controller': {
			return owner.reference ? `${owner.by} owns it` : `${owner.by} manages it`;
		}

		case 'nobody': {
			return `${listedBy.length === 0 ? 'it has no owner' : `release ${listedBy.join(' and ')} lists it`}${listed}`;
		}

		case 'absent': {
			return 'it does not exist';
		}

		case 'unknown': {
			return 'its owner was not checked';
		}
	}
};

/**
 * `blocker` is a blocker on this resource that cannot be acknowledged. If it is set, the resource is shown as rejected.
 */
export const buildAdoptedResource = (object: AdoptTarget, address: string, patch: ObjectPatch | null, blocker: Blocker | null): PlannedObject => {
	const {name, live} = object;
	const {release, namespace} = readHelmOwnership(live);
	return {
		address,
		apiVersion: name?.apiVersion ?? '',
		kind: name?.kind ?? '',
		change: blocker !== null || live === null ? 'unknown' : (patch === null ? 'same' : 'patch'),
		why: describeOwnership(object),
		fields: patch === null || blocker !== null ? [] : listPatchedFields(object, patch),
		refusal: blocker === null ? null : {code: 'refused', message: blocker.message},
		owner: release === null ? null : `${namespace ?? ''}/${release}`,
		uid: parseLiveObjectMetadata(live)?.uid ?? null,
		live,
		wanted: null,
	};
};
