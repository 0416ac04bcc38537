/** What triage recommends must run as printed, have the risk of its plan, and must not be listed under "Avoid". */
import {expect} from 'vitest';
import {findAction} from '../../../source/actions/registry.ts';
import {formatArguments} from '../../../source/triage/request.ts';
import {cli} from '../../cli/command-line.ts';
import type {DiagnosedRecording} from './recordings.ts';

const prohibitions: Record<string, RegExp> = {
	rollback: /^Do not (?:roll back|retry the (?:same )?rollback|run helm rollback|expect a rollback)/v,
	upgrade: /^Do not (?:just )?upgrade/v,
	uninstall: /^Do not uninstall/v,
};

/** Advice that names a condition, or another revision, does not rule out the action. */
function contradicts(advice: string, action: string, revision: number | null): boolean {
	const [instruction = ''] = advice.split(':');
	const named = /to revision (\d+)/v.exec(instruction)?.[1];
	const isQualified = named === undefined ? / (?:if|without) /v.test(instruction) : Number(named) !== revision;
	return prohibitions[action]?.test(instruction) === true && !isQualified;
}

export async function expectRunnableRecommendations({backend, diagnoses}: DiagnosedRecording): Promise<void> {
	for (const {release, triage} of diagnoses) {
		const {recommended, findings} = triage;
		if (
			recommended?.request === undefined ||
			recommended.command === null ||
			findAction(recommended.request.action) === null
		) {
			continue;
		}

		const {action, release: {namespace, name} = release} = recommended.request;
		const label = `${release.name}: ${recommended.title}`;
		const avoid = name === release.name ? findings[0]!.avoid : [];
		expect
			.soft(
				avoid.filter(advice => contradicts(advice, action, recommended.revision)),
				label,
			)
			.toEqual([]);
		const {code, stdout, stderr} = await cli(
			[
				action,
				name,
				...formatArguments(recommended.request),
				`--namespace=${namespace}`,
				'--dry-run',
				'--output=json',
			],
			backend,
		);
		// Most recordings have no renders. The cluster tests run those upgrades with the real Helm.
		if (!stderr.includes('The demo replays recorded renders')) {
			expect.soft(code, `${label}\n${stderr}${stdout}`).toBe(0);
			expect
				.soft(stdout === '' ? null : JSON.parse(stdout), label)
				.toMatchObject({plan: {risk: {level: recommended.risk}}});
		}
	}
}
