/** Mounts a small or read-only tmpfs as the CLI's state directory, in a private mount namespace. */
import {execFileSync} from 'node:child_process';
import {chmodSync, existsSync, mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import type {ProcessOptions} from '../../cli/bundle.ts';
import {until} from './trial.ts';

/** Mounts the tmpfs, arranges for its contents to be copied after the CLI exits, and then execs the CLI. */
const script = `#!/bin/sh
if [ -z "$HELM_TRIAGE_IN_DISK" ]; then
	HELM_TRIAGE_IN_DISK=1 exec unshare --map-root-user --mount "$0" "$@"
fi
unset HELM_TRIAGE_IN_DISK
mount -t tmpfs -o "$DISK_OPTIONS" tmpfs "$XDG_STATE_HOME" || exit 125
if [ -s "$DISK_JOURNAL" ]; then
	mkdir "$XDG_STATE_HOME/helm-triage" && cat "$DISK_JOURNAL" >"$XDG_STATE_HOME/helm-triage/journal.jsonl" || exit 125
fi
( tail --pid=$$ -s 0.1 -f /dev/null; cp -r "$XDG_STATE_HOME/." "$DISK_KEPT/"; touch "$DISK_KEPT.whole" ) </dev/null >/dev/null 2>&1 &
exec "$DISK_NODE" "$@"
`;

/** Whether this machine allows private mount namespaces. */
export const canMount = (): boolean => {
	try {
		execFileSync('unshare', ['--map-root-user', '--mount', 'mount', '-t', 'tmpfs', 'tmpfs', '/mnt'], {
			stdio: 'ignore',
		});
		return true;
	} catch {
		return false;
	}
};

export type SmallDisk = {
	/** Options that start the CLI on this disk. */
	readonly options: ProcessOptions & {readonly environment: Readonly<Record<string, string>>};
	/** Waits until the disk's contents are copied and returns the directory of the copy. */
	readonly left: () => Promise<string>;
};

/**
 * Creates a disk for one run. `mount` is a tmpfs option such as `size=8k` or `ro`; `journal` is the initial journal.
 */
export const createSmallDisk = (home: string, name: string, mount: string, journal = ''): SmallDisk => {
	const folder = path.join(home, `disk-${name}`);
	const state = path.join(folder, 'state');
	const kept = path.join(folder, 'kept');
	mkdirSync(state, {recursive: true});
	mkdirSync(kept);
	const earlier = path.join(folder, 'journal.jsonl');
	writeFileSync(earlier, journal);
	const node = path.join(folder, 'node');
	writeFileSync(node, script);
	chmodSync(node, 0o755);
	return {
		options: {
			node,
			environment: {
				HOME: home,
				XDG_STATE_HOME: state,
				DISK_OPTIONS: mount,
				DISK_KEPT: kept,
				DISK_JOURNAL: earlier,
				DISK_NODE: process.execPath,
			},
		},
		async left() {
			await until('the disk contents to be copied', async () => existsSync(`${kept}.whole`));
			return kept;
		},
	};
};
