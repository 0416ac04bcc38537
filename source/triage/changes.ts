import type {Change} from './types.ts';

/** Example: `Revision 7, 3 min ago: resources.limits.memory 1Gi → 64Mi`. */
export const formatChange = ({author, age, description}: Change): string =>
	`${author}${age === null ? '' : `, ${age}`}: ${description}`;
