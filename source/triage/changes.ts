import {formatReleaseAddress} from '../release/address.ts';
import type {Change} from './types.ts';

/** Example: `Revision 7, 3 min ago: resources.limits.memory 1Gi → 64Mi`. */
export const formatChange = ({release, author, age, description}: Change): string =>
	`${release ? `${formatReleaseAddress(release)}: ` : ''}${author}${age === null ? '' : `, ${age}`}: ${description}`;
