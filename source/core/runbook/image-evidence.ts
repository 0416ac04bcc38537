import type {MatchScore} from '../drift/match-score.ts';
import {joinWithAnd, formatNumberRanges} from '../ledger/words.ts';

const maxListedContainers = 3;

/** A container's image in the live workload spec and in each revision. */
type ImageComparison = {
	readonly address: string;
	readonly container: string;
	readonly live: string | null;
	readonly stored: ReadonlyArray<{readonly revision: number; readonly image: string}>;
};

/** Returns one comparison for each container that appears in any of the revisions. */
export const compareImages = (scores: readonly MatchScore[]): readonly ImageComparison[] => {
	const all = scores.flatMap(({revision, images}) => images.map(image => ({...image, revision})));
	return Map.groupBy(all, ({address, container}) => JSON.stringify([address, container])).values().map(rows => ({
		address: rows[0]!.address,
		container: rows[0]!.container,
		live: rows[0]!.live,
		stored: rows.map(({revision, stored: image}) => ({revision, image})),
	})).toArray();
};

/** Shortens `Deployment.apps/shop/web` to `Deployment/web`. */
const shortenAddress = (address: string): string => {
	const parts = address.split('/');
	return `${parts[0]!.split('.')[0]!}/${parts.at(-1)!}`;
};

const formatImageComparison = ({address, container, live, stored}: ImageComparison): string => {
	const subject = `container ${container} of ${shortenAddress(address)}`;
	const matchingRevisions = stored.filter(({image}) => image === live).map(({revision}) => revision);
	const others = stored.filter(({image}) => image !== live).map(({revision, image}) => `revision ${revision} has ${image}`);
	return matchingRevisions.length === 0
		? `${subject} uses ${live ?? 'no image'}, which matches no revision: ${joinWithAnd(others)}`
		: `${subject} uses ${live ?? ''} from ${matchingRevisions.length === 1 ? 'revision' : 'revisions'} ${formatNumberRanges(matchingRevisions)}; ${joinWithAnd(others)}`;
};

/** Describes each container whose live image differs from the image in at least one of the revisions. */
export const describeImageDifferences = (scores: readonly MatchScore[]): readonly string[] => {
	const rows = compareImages(scores).filter(({live, stored}) => live !== null && stored.some(({image}) => image !== live));
	return [
		...rows.slice(0, maxListedContainers).map(row => formatImageComparison(row)),
		...(rows.length > maxListedContainers ? [`${rows.length - maxListedContainers} more ${rows.length - maxListedContainers === 1 ? 'container uses' : 'containers use'} an image that differs from at least one of these revisions`] : []),
	];
};
