import {expect, it} from 'vitest';
import {runCli} from '../cli/host.ts';
import {publicReports} from '../node/public-reports.ts';

type Finding = {title: string; changes?: Array<{summary: string}>};

it.each(publicReports)('names the cause and the change in the recording of $name', async ({name, headline, change}) => {
	const {stdout, code} = await runCli(['triage', 'payments/shop', `--from=fixtures/real/report-${name}`, '-o=json']);
	const [first] = (JSON.parse(stdout) as {findings: Finding[]}).findings;
	expect(code).toBe(3);
	expect(first?.title).toMatch(headline);
	expect(first?.changes?.[0]?.summary ?? '').toMatch(change ?? /^$/v);
});
