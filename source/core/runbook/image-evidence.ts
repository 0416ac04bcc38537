import type {MatchScore} from '../drift/match-score.ts';
import {joinAnd, listNumbers} from '../ledger/words.ts';

const most = 3;

/** A container's image in the live workload spec and in each revision. */
type ImageRow = {
	readonly address: string;
	readonly container: string;
	readonly live: string | null;
	readonly stored: ReadonlyArray<{readonly revision: number; readonly image: string}>;
};

/** Returns one comparison for each container that appears in any of the revisions. */
export const imageRows = (scores: readonly MatchScore[]): readonly ImageRow[] => {
	const all = scores.flatMap(({revision, images}) => images.map(image => ({...image, revision})));
	return Map.groupBy(all, ({address, container}) => JSON.stringify([address, container])).values().map(rows => ({
		address: rows[0]!.address,
		container: rows[0]!.container,
		live: rows[0]!.live,
		stored: rows.map(({revision, stored: image}) => ({revision, image})),
	})).toArray();
};

/** Shortens `Deployment.apps/shop/web` to `Deployment/web`. */
const short = (address: string): string => {
	const parts = address.split('/');
	return `${parts[0]!.split('.')[0]!}/${parts.at(-1)!}`;
};

const told = ({address, container, live, stored}: ImageRow): string => {
	const who = `container ${container} of ${short(address)}`;
	const same = stored.filter(({image}) => image === live).map(({revision}) => revision);
	const others = stored.filter(({image}) => image !== live).map(({revision, image}) => `revision ${revision} has ${image}`);
	return same.length === 0
		? `${who} uses ${live ?? 'no image'}, which matches no revision: ${joinAnd(others)}`
		: `${who} uses ${live ?? ''} from ${same.length === 1 ? 'revision' : 'revisions'} ${listNumbers(same)}; ${joinAnd(others)}`;
};

/** Describes each container whose live image differs from the image in at least one of the revisions. */
export const imageEvidence = (scores: readonly MatchScore[]): readonly string[] => {
	const rows = imageRows(scores).filter(({live, stored}) => live !== null && stored.some(({image}) => image !== live));
	return [
		...rows.slice(0, most).map(row => told(row)),
		...(rows.length > most ? [`${rows.length - most} more ${rows.length - most === 1 ? 'container uses' : 'containers use'} an image that differs from at least one of these revisions`] : []),
	];
};
