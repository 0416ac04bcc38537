/**
 * Returns a negative number if the first resourceVersion is older, a positive number if it is newer, and null if they
 * are not comparable.
 * They are decimal integers that can exceed a JavaScript number. Kubernetes 1.35 made ordering them official, and older
 * servers number them the same way.
 */
export const compareVersions = (one: string | null, other: string | null): number | null => {
	if (one === null || other === null || !/^\d+$/v.test(one) || !/^\d+$/v.test(other)) {
		return null;
	}

	const difference = BigInt(one) - BigInt(other);
	return difference < 0n ? -1 : (difference > 0n ? 1 : 0);
};
