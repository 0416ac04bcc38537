import {formatUtcTime} from '../../../shared/time.ts';
import type {EffectReport, ReleaseName} from '../../state/effect.ts';
import {flash, type Intent} from '../../state/intent.ts';

export const askForReportPath = ({name}: ReleaseName, now: number): Intent => ({
	kind: 'ask',
	question: {
		id: 'report',
		title: `Write an incident report for ${name}`,
		lines: ['Markdown, with secrets redacted. An existing file is never overwritten.'],
		steps: [{prompt: 'file:', expected: null}],
	},
	// The name comes from a release record, which could contain a path.
	suggestion: `incident-${name.replaceAll(/[^\w-]/gu, '-')}-${formatUtcTime(now).replaceAll(/[-:]|\.\d+/gu, '')}.md`,
});

/** `key` starts another attempt. */
export function describeSavedFile(report: EffectReport<string>, key: string): readonly Intent[] {
	if (report.kind !== 'ended') {
		return report.kind === 'started' ? [flash('Writing the file. Leaving this release cancels it.')] : [];
	}

	const {result} = report;
	return [
		result.ok
			? flash(`Wrote ${result.value}`, 'done')
			: flash(`${result.problem.message} Press ${key} to try again.`, 'wrong'),
	];
}
