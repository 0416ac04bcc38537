import {expect, it} from 'vitest';
import type {SafeText} from '../../source/shared/safe-text.ts';
import {wrapText} from '../../source/shared/text-layout.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {getLead} from '../../source/triage/render/lead.ts';
import {listRows} from '../../source/triage/render/rows.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {demoSession} from '../support/ui/demo-session.ts';

it.each([
	['payments', 'api', ['Logged', 'Helm'], ['no such host', 'readiness probe', '3/3']],
	['shop', 'recommend', ['Helm'], ['faiss', 'CrashLoopBackOff', 'exit code 1']],
	['data', 'archive', [], ['policy/v1beta1 PodDisruptionBudget']],
])('gives %s/%s a headline of two lines, and states each fact once', async (namespace, name, sections, facts) => {
	const {session} = await demoSession({}, undefined, '../demo/recording');
	const {triage} = await valueOf(triageRelease(session, {namespace, name, live: true}, new AbortController().signal));
	const finding = triage.findings[0]!;
	const {headline, rows} = getLead(triage, finding);
	expect(wrapText(headline as SafeText, 76).length).toBeLessThanOrEqual(2);
	expect(rows.map(({section}) => section)).toEqual(sections);

	const visible = [...rows, ...listRows(triage, finding)].filter(({priority}) => priority < Infinity);
	const texts = [headline, ...visible.map(({text}) => text)];
	for (const fact of facts) {
		expect(
			texts.filter(text => text.includes(fact)),
			fact,
		).toHaveLength(1);
	}
});
