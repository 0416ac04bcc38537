/**
 * Returns a negative number if the first resourceVersion is older, a positive number if it is newer, and null if they
 * are not comparable.
 * They are decimal integers that can exceed a JavaScript number. Kubernetes 1.35 made ordering them official, and older
 * servers number them the same way.
 */
export const compareResourceVersions = (left: string | null, right: string | null): number | null => {
	if (left === null || right === null || !/^\d+$/v.test(left) || !/^\d+$/v.test(right)) {
		return null;
	}

	const difference = BigInt(left) - BigInt(right);
	return difference < 0n ? -1 : (difference > 0n ? 1 : 0);
};
