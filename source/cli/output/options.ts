/** Formats the options of a finding. */
import {safeLiteral} from '../../shared/safe-text.ts';
import {indentLines} from '../../shared/text-layout.ts';
import {clusterAccess, hasKind} from '../../triage/prerequisites.ts';
import type {OptionView} from '../../triage/render/view.ts';
import type {Option} from '../../triage/types.ts';
import {wrapLine, type Lines} from './layout.ts';
import type {Output} from './output.ts';

/** Gives an option from files the command that it would have on the cluster. */
function assumeCluster(option: OptionView): OptionView {
	const needs = option.needs.filter(item => item !== clusterAccess);
	const [next] = needs;
	return needs.length === 1 && option.needs.length > 1 && hasKind(next, 'run')
		? {...option, command: next.command, needs: []}
		: {...option, needs};
}

/** Whether the options come from files, which the output says once instead of for each. */
export const needsCluster = (options: readonly Option[]): boolean =>
	options.some(({needs}) => needs.includes(clusterAccess));

export type Detail = string | {readonly command: string};

/** Commands are never wrapped, so they can be pasted. */
export function formatOptions(
	options: readonly OptionView[],
	describe: (option: Option, index: number) => readonly Detail[],
	output: Output,
	label = safeLiteral('Options'),
): Lines {
	const lines = options
		.map(option => assumeCluster(option))
		.flatMap((option, index) => [
			...wrapLine(option.heading, output, 2),
			...indentLines([
				...(option.command === null ? [] : [output.command(option.command)]),
				...describe(option, index).flatMap(detail =>
					typeof detail === 'string' ? wrapLine(detail, output, 4) : output.command(detail.command),
				),
			]),
		]);
	return lines.length === 0 ? [] : [label, ...indentLines(lines)];
}
