/** Runs the CLI against an in-memory cluster with a release named web. */
import {runWithAllCommands} from '../../source/cli/registry.ts';
import type {Session} from '../../source/session/types.ts';
import type {SessionOptions} from '../../source/shared/session-options.ts';
import {createHost, type HostOptions} from './host.ts';
import {createSessionFactories} from './session-factories.ts';

type TestBackend = {readonly session: Session};

/**
 * Applies CLI options as startup does: --from removes the cluster and Helm, and --from or --read-only removes write
 * access.
 */
export const applySessionOptions = (session: Session, {readOnly, clientDead, from}: SessionOptions): Session => {
	const isFolder = from !== null;
	const isReadOnly = readOnly || isFolder;
	return {
		...session,
		clientDead,
		readOnly: isReadOnly,
		...(isReadOnly && {writer: null, objects: null}),
		...(isFolder && {backend: 'folder' as const, cluster: null, helm: null}),
	};
};

/** Runs a command and returns its exit code and output. */
export const cli = async (argv: readonly string[], {session}: TestBackend, options: HostOptions = {}) => {
	const host = createHost(options);
	const code = await runWithAllCommands(
		argv,
		host.host,
		createSessionFactories(sessionOptions => applySessionOptions(session, sessionOptions)),
	);
	return {code, ...host.written};
};

/** The plan printed by `--dry-run -o json`. */
export type PrintedPlan = Readonly<Record<string, unknown>> & {
	readonly digest: string;
	readonly reasons: ReadonlyArray<{readonly code: string}>;
	readonly notes: readonly string[];
};

/** Runs a command with --dry-run and returns its plan. */
export const previewPlan = async (argv: readonly string[], backend: TestBackend): Promise<PrintedPlan> => {
	const {stdout} = await cli([...argv, '--dry-run', '-o', 'json'], backend);
	return (JSON.parse(stdout) as {readonly plan: PrintedPlan}).plan;
};

/** Previews a plan, then runs it with --confirm and --digest, as a script would. */
export const runConfirmed = async (
	argv: readonly string[],
	backend: TestBackend,
	extraFlags: readonly string[] = [],
) => {
	const {digest} = await previewPlan(argv, backend);
	return cli([...argv, '--confirm', 'web', '--digest', digest, ...extraFlags], backend);
};
