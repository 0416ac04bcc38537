/** What triage recommends must run as printed, and must not be listed under "Avoid". */
import {expect, it} from 'vitest';
import {diagnoseRelease} from '../../../source/actions/diagnose.ts';
import {runCli} from '../../cli/host.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {valueOf} from '../value-of.ts';
import {loadRecording, recordings, toScenarioName} from './recordings.ts';

/** Matches advice against an action as such. Advice against one way to run it names a flag or a condition. */
const prohibitions: Record<string, RegExp> = {
	rollback:
		/^Do not (?:roll back|retry the (?:same )?rollback|run helm rollback|expect a rollback)(?! without| to revision)/v,
	upgrade: /^Do not (?:just )?upgrade/v,
	uninstall: /^Do not uninstall/v,
};

it.each(recordings)('recommends only what passes its plan in %s', {timeout: 180_000}, async folder => {
	const run = async (namespace: string, ...line: string[]) =>
		runCli([...line, `--namespace=${namespace}`, '--demo', '--output=json'], {
			environment: {HELM_TRIAGE_DEMO_DIR: folder},
		});

	const {releases} = await loadRecording(folder);
	for (const release of releases) {
		const {session} = await demoSession({}, undefined, toScenarioName(folder));
		const {triage} = await valueOf(
			diagnoseRelease(session, {...release, live: true}, new AbortController().signal),
		);
		const {recommended, findings} = triage;
		if (recommended?.request === undefined || recommended.command === null) {
			continue;
		}

		const {action, arguments: flags, release: {namespace, name} = release} = recommended.request;
		const label = `${release.name}: ${recommended.title}`;
		const avoid = name === release.name ? findings[0]!.avoid : [];
		expect
			.soft(
				avoid.filter(text => prohibitions[action]?.test(text)),
				label,
			)
			.toEqual([]);
		const plan = await run(namespace, action, name, ...flags, '--dry-run');
		expect.soft(plan.code, `${label}\n${plan.stderr}`).toBe(0);
	}
});
