import type {Consequence} from '../../consequences/types.ts';
import type {Blocker, BlockerCode} from '../preflight/blocker.ts';

const blockerCodesByKind: Partial<Record<Consequence['kind'], BlockerCode>> = {
	namespace: 'loses-namespace',
	'custom-resources': 'loses-kind',
	availability: 'reduces-availability',
};

const isBlocking = ({impact}: Consequence): boolean => impact === 'data-loss' || impact === 'outage';

/** `adaptDirect` adds what the action knows about a resource that it deletes itself, such as how to keep it. */
export const toConsequenceBlockers = (
	consequences: readonly Consequence[],
	adaptDirect: (blocker: Blocker) => Blocker = blocker => blocker,
): readonly Blocker[] =>
	consequences
		.filter(consequence => isBlocking(consequence))
		.map(({kind, message, object, isDirect}) => {
			const blocker = {code: blockerCodesByKind[kind] ?? 'loses-claim', message, object};
			return isDirect ? adaptDirect(blocker) : blocker;
		});

export const toConsequenceWarnings = (consequences: readonly Consequence[]): readonly string[] => [
	...new Set(consequences.filter(consequence => !isBlocking(consequence)).map(({message}) => message)),
];

/** The data that the user agreed to lose. The digest covers it, so that an acknowledgement cannot extend to more. */
export const listLostData = (consequences: readonly Consequence[] = []): readonly string[] =>
	consequences
		.filter(({impact}) => impact === 'data-loss')
		.map(({object}) => object)
		.toSorted();
