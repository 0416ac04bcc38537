/** Formats numbers as `2, 3 and 5`, collapsing runs of three or more into `2 to 5`. */
export const formatNumberRanges = (numbers: readonly number[]): string => {
	const sorted = [...new Set(numbers)].toSorted((a, b) => a - b);
	const parts: string[] = [];
	for (let index = 0; index < sorted.length;) {
		let end = index;
		while (sorted[end + 1] === sorted[end]! + 1) {
			end++;
		}

		if (end - index >= 2) {
			parts.push(`${sorted[index]} to ${sorted[end]}`);
		} else {
			parts.push(...sorted.slice(index, end + 1).map(String));
		}

		index = end + 1;
	}

	return joinWithAnd(parts);
};

/** Joins items as `a`, `a and b` or `a, b and c`. */
export const joinWithAnd = (parts: readonly string[]): string => parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;

/** Returns `revision 2` or `revisions 2 and 3`. */
export const formatRevisionList = (numbers: readonly number[]): string => `${new Set(numbers).size === 1 ? 'revision' : 'revisions'} ${formatNumberRanges(numbers)}`;

/** Returns `revision 2`, or the object name if the revision is unknown. */
export const formatRecordLabel = (revision: number | null, name: string): string => revision === null ? name : `revision ${revision}`;

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const getRevisionNumbers = (records: ReadonlyArray<{readonly revision: number | null}>): readonly number[] => records.map(({revision}) => revision).filter(revision => revision !== null);
