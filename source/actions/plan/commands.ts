/** Makes printed commands work when they are pasted into another shell. */
import {quoteCommand} from '../../helm/command.ts';
import type {ReleaseReference} from '../../release/history/types.ts';

type CommandContext = {readonly release: Pick<ReleaseReference, 'driver'>; readonly clientDead?: string | null};

/** Helm takes its storage driver only from the environment. */
export const formatHelmCommand = ({release: {driver}}: CommandContext, command: readonly string[]): string =>
	(driver === 'secret' ? '' : `HELM_DRIVER=${driver} `) + quoteCommand(command);

/** Adds the storage driver and `--client-dead` to each helm-triage command that a message quotes in backticks. */
export const completeCommands = ({release: {driver}, clientDead = null}: CommandContext, message: string): string => {
	const flags = Object.entries({driver: driver === 'secret' ? null : driver, 'client-dead': clientDead});
	return message.replaceAll(/(?<=`)helm-triage [^`]+(?=`)/gu, command => {
		const missing = flags.flatMap(([name, value]) =>
			value === null || command.includes(`--${name}=`)
				? []
				: [quoteCommand([`--${name}=${value.replaceAll(/\p{Control}/gu, ' ')}`])],
		);
		return [command, ...missing].join(' ');
	});
};
