import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {stringify} from 'yaml';
import {createReleaseSecret, releaseText} from './records.ts';

/** Creates a temporary directory for input files. */
export const createFolder = () => {
	const folder = mkdtempSync(path.join(tmpdir(), 'helm-triage-cli-'));
	return {
		folder,
		/** Writes a file and returns its path. */
		file(name: string, content: string | Uint8Array): string {
			const target = path.join(folder, name);
			writeFileSync(target, content);
			return target;
		},
		remove() {
			rmSync(folder, {recursive: true});
		},
	};
};

const info = (status: string, description: string) => ({
	first_deployed: '2026-11-01T08:00:00Z',
	last_deployed: '2026-11-02T08:00:00Z',
	deleted: '',
	description,
	status,
});

/** Returns a dump of an interrupted upgrade: revision 12 is deployed, 13 failed and 14 is pending. */
export const stuckRelease = (): string => {
	const revisions = [
		{version: 12, status: 'deployed', description: 'Upgrade complete', createdAt: '2026-11-02T06:00:00Z'},
		{
			version: 13,
			status: 'failed',
			description: 'Upgrade "api" failed: context deadline exceeded',
			createdAt: '2026-11-02T07:00:00Z',
		},
		{version: 14, status: 'pending-upgrade', description: 'Preparing upgrade', createdAt: '2026-11-02T08:00:00Z'},
	];
	return revisions
		.map(({version, status, description, createdAt}) => {
			const secret = createReleaseSecret(releaseText({version, info: info(status, description)}), {
				version,
				status,
			});
			return stringify({...secret, metadata: {...secret.metadata, creationTimestamp: createdAt}});
		})
		.join('---\n');
};
