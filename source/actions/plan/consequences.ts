import type {Consequence} from '../../consequences/types.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {Blocker, BlockerCode} from './blocker.ts';

const blockerCodesByKind: Partial<Record<Consequence['kind'], BlockerCode>> = {
	namespace: 'loses-namespace',
	'custom-resources': 'loses-kind',
	availability: 'reduces-availability',
	values: 'loses-values',
	'pruned-fields': 'prunes-fields',
	'unserved-version': 'still-needed',
};

/** The other outages are what the manifest or the user asks for, so they are warnings. */
export const isBlocking = ({kind, impact}: Consequence): boolean =>
	impact === 'data-loss' ||
	kind === 'pruned-fields' ||
	kind === 'unserved-version' ||
	(impact === 'outage' && kind === 'availability');

/** `adaptDirect` adds what the action knows about a resource that it deletes itself, such as how to keep it. */
export const toConsequenceBlockers = (
	consequences: readonly Consequence[],
	adaptDirect: (blocker: Blocker, resource: ObjectName) => Blocker = blocker => blocker,
): readonly Blocker[] =>
	consequences
		.filter(consequence => isBlocking(consequence))
		.map(({kind, message, resource, isDirect}) => {
			const blocker = {
				code: blockerCodesByKind[kind] ?? 'loses-claim',
				message,
				object: formatResourceAddress(resource),
			};
			return isDirect && kind !== 'values' ? adaptDirect(blocker, resource) : blocker;
		});

const listMessages = (consequences: readonly Consequence[]): readonly string[] => [
	...new Set(consequences.map(({message}) => message)),
];

/** Scratch space is meant to end with its pod, so it does not belong above the changes. */
const isRoutine = ({kind}: Consequence): boolean => kind === 'pod-storage';

export const toConsequenceWarnings = (consequences: readonly Consequence[]): readonly string[] =>
	listMessages(consequences.filter(consequence => !isBlocking(consequence) && !isRoutine(consequence)));

export const toConsequenceNotes = (consequences: readonly Consequence[]): readonly string[] =>
	listMessages(consequences.filter(consequence => isRoutine(consequence)));

/** The data that the user agreed to lose. The digest covers it, so that an acknowledgement cannot extend to more. */
export const listLostData = (consequences: readonly Consequence[] = []): readonly string[] =>
	consequences
		.filter(({impact, affected}) => impact === 'data-loss' && affected === undefined)
		.flatMap(({resource, keys}) => {
			const address = formatResourceAddress(resource);
			return keys?.map(key => `The value of ${key} in ${address}`) ?? address;
		})
		.toSorted();

/** The fields of existing objects that a changed CRD is known to affect. The digest covers them too. */
export const listAffectedFields = (consequences: readonly Consequence[] = []): readonly string[] =>
	consequences
		.filter(({impact}) => impact !== 'unknown')
		.flatMap(({kind, affected = []}) =>
			affected.flatMap(({resource, fields}) =>
				fields.map(field => `${field} in ${formatResourceAddress(resource)} (${kind})`),
			),
		)
		.toSorted();
