/** Makes printed commands work when they are pasted into another shell. */
import {quoteCommand} from '../../helm/command.ts';
import type {ReleaseReference} from '../../release/history/types.ts';
import {compact} from '../../shared/compact.ts';
import type {Plan} from './types.ts';

type CommandContext = {readonly release: Pick<ReleaseReference, 'driver'>; readonly clientDead?: string | null};

/** Helm takes its storage driver only from the environment. */
export const formatHelmCommand = ({release: {driver}}: CommandContext, command: readonly string[]): string =>
	(driver === 'secret' ? '' : `HELM_DRIVER=${driver} `) + quoteCommand(command);

/** Spells a helm-triage command for a message, in backticks and with the storage driver and `--client-dead`. */
export function quoteTriageCommand({release: {driver}, clientDead = null}: CommandContext, command: string): string {
	const flags = compact([
		driver !== 'secret' && `--driver=${driver}`,
		clientDead !== null && `--client-dead=${clientDead.replaceAll(/\p{Control}/gu, ' ')}`,
	]);
	return `\`${['helm-triage', command, ...flags.map(flag => quoteCommand([flag]))].join(' ')}\``;
}

/** Returns `NAMESPACE/NAME` as a command takes it. */
export const formatReleaseArgument = ({release, cluster}: Pick<Plan, 'release' | 'cluster'>): string =>
	`${release.namespace ?? cluster.namespace}/${release.name}`;

export const quoteTriageSuggestion = (plan: Plan): string =>
	quoteTriageCommand(plan, `triage ${formatReleaseArgument(plan)}`);
