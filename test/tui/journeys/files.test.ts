import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {afterEach, beforeEach, describe, it} from 'vitest';
import type {StoredRecord} from '../../../source/kubernetes/object-metadata.ts';
import {readRecordedRecords} from '../../support/builders/recording.ts';
import {createRealSession} from '../../support/builders/session-options.ts';
import {emptyList, option, planVerdict, recordPart} from '../../support/ui/conditions.ts';
import {lineWith, refusal, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

let folder = '';

beforeEach(async () => {
	folder = await mkdtemp(path.join(tmpdir(), 'helm-triage-'));
});

afterEach(async () => {
	await rm(folder, {recursive: true});
});

const writeRecordsFile = async (name: string, ...records: readonly StoredRecord[]): Promise<string> => {
	const file = path.join(folder, name);
	await writeFile(file, records.map(({raw}) => raw).join('\n---\n'));
	return file;
};

describe('UI with --from FILE', () => {
	it('opens the Record tab for a single release record', async () => {
		const ui = openInTest(
			await createRealSession({
				from: await writeRecordsFile('one.yaml', readRecordedRecords('upgrade-timed-out-helm4')[1]!),
			}),
		);
		await ui.see(
			recordPart('values', 2),
			lineWith('Values', 'revision 2'),
			'snapshot of one.yaml',
			'sh.helm.release.v1.api.v2',
		);
		ui.press('back');
		await ui.see('RELEASE', 'payments/api', 'failed');
	});

	it('lists skipped files above the releases', async () => {
		await writeRecordsFile('api.yaml', ...readRecordedRecords('upgrade-killed-helm4'));
		await writeFile(path.join(folder, '.api.yaml.swp'), 'x');
		const ui = openInTest(await createRealSession({from: folder}));
		await ui.see('1 Triage');
		ui.press('back');
		await ui.see('RELEASE', '.api.yaml.swp');
	});

	it('opens the Triage tab for a single release', async () => {
		const ui = openInTest(
			await createRealSession({
				from: await writeRecordsFile('api.yaml', ...readRecordedRecords('upgrade-killed-helm4')),
			}),
		);
		await ui.see('1 Triage', '2 pending-upgrade', 'uncertain', option('rollback', 1));
		ui.press('rollback');
		await ui.see(planVerdict('stop'));
		ui.press('last');
		await ui.see('helm rollback api 1');
		ui.press('run');
		await ui.see(refusal('run'));
	});

	it('shows the encoding layer and byte offset of a truncated record', async () => {
		const ui = openInTest(
			await createRealSession({
				from: await writeRecordsFile('cut.yaml', readRecordedRecords('newest-cut-helm3')[1]!),
			}),
		);
		await ui.see(recordPart('metadata', 2), 'base64', 'byte', screenText);
	});

	it('counts the other resources in a file without release records', async () => {
		const file = path.join(folder, 'other.yaml');
		await writeFile(file, 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: unrelated\n');
		const ui = openInTest(await createRealSession({from: file}));
		await ui.see(emptyList, '1 other', screenText);
	});
});
