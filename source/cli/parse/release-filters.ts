import {parseLabelSelector} from '../../kubernetes/selectors.ts';
import type {ReleaseSummary} from '../../release/history/types.ts';
import {defineValueFlag, type FlagValues} from '../../shared/flags.ts';
import {CommandError} from '../command-error.ts';
import type {Flag} from '../command.ts';

export const releaseFilterFlags: readonly Flag[] = [
	defineValueFlag('filter REGEX', 'text', 'Show releases whose name matches a regular expression', 'f'),
	defineValueFlag('selector SELECTOR', 'text', 'Show releases whose latest record matches a label selector', 'l'),
];

/** Helm takes Go's syntax, which ignores case after a prefix and allows an escaped hyphen anywhere. */
const parseNamePattern = (text: string): RegExp => {
	const source = text.replace(/^\(\?i\)/u, '').replaceAll(String.raw`\-`, String.raw`\x2d`);
	try {
		return text.startsWith('(?i)') ? new RegExp(source, 'iu') : new RegExp(source, 'u');
	} catch (error) {
		throw new CommandError(
			'usage',
			`${(error as Error).message}.`,
			"Pass a regular expression, such as --filter '^api-'.",
		);
	}
};

/** Parses `--filter` and `--selector` of `helm list`. */
export function parseReleaseFilters(flags: FlagValues): (release: Pick<ReleaseSummary, 'name' | 'newest'>) => boolean {
	const pattern = parseNamePattern(flags.text('filter') ?? '');
	const matchesLabels = parseLabelSelector(flags.text('selector'));
	if (matchesLabels === null) {
		throw new CommandError(
			'usage',
			`Invalid label selector "${flags.text('selector')}".`,
			'Write it as for kubectl, such as team=shop,tier!=web.',
		);
	}

	return ({name, newest}) => pattern.test(name) && matchesLabels({metadata: {labels: newest?.object.labels ?? {}}});
}
