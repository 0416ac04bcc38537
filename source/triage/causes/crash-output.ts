import type {Redactor} from '../../redact/types.ts';
import type {ApiObject} from '../../shared/json.ts';
import {getContainerStatuses, textAt} from '../resources/fields.ts';
import type {PodFailure} from './types.ts';

const maxErrorLength = 140;

const errorPattern =
	/error|fatal|panic|exception|fail|denied|refused|cannot|unable|invalid|forbidden|emerg|not found|no such|unknown (?:flag|option)|not defined/iv;
const stackFramePattern = /^(?:at |File "|raise |throw |panic\()|^\S+\.go:\d+(?: \+0x\w+)?$|^[\w\-]+[.\/]\S*\(.*\)$/v;
/** Routine messages, usage text and errors that only follow from an earlier one. */
const noisePattern =
	/\b(?:INFO|DEBUG)\b|level\W+(?:info|debug)|^-|[cC]aches? to (?:be )?sync|exit (?:status|code) \d+\W*$|[sS]hutting down/v;
export const timestampPattern =
	/^[EFIW]\d{4} [^\]]+\] |^\[?\d{4}[\-\/]\d\d[\-\/]\d\d[ T][\d+,.:Z]+\]? |\b(?:ts|time|caller|level)=\S+ /gv;
const rbacPattern = /system:serviceaccount:[\w\-]+:([\w.\-]+)\W+cannot (\w+) resource \W+([\w.\/\-]+)/v;

export const isErrorLine = (line: string): boolean => errorPattern.test(line) && !stackFramePattern.test(line);

/** A line that ends with a colon continues on the next one. */
const findLastError = (output: string): string | undefined =>
	output
		.replaceAll(/:\r?\n\s*/gv, ': ')
		.split('\n')
		.map(line => line.trim())
		.findLast(line => isErrorLine(line) && !noisePattern.test(line));

export function getTerminationMessage(pod: ApiObject, container: string | null): string {
	const status = getContainerStatuses(pod).find(({name}) => name === container) ?? {};
	return textAt(status, 'state.terminated.message') ?? textAt(status, 'lastState.terminated.message') ?? '';
}

/** Adds the application's own error to a crash, from the first of `outputs` that contains one. */
export function explainCrash(
	failure: PodFailure,
	outputs: readonly string[],
	redactor: Pick<Redactor, 'text'>,
): PodFailure {
	if (failure.code !== 'crash-loop' && failure.code !== 'container-failed') {
		return failure;
	}

	// Redact first: a secret is no longer recognized once it has been cut.
	const line = outputs.map(output => findLastError(redactor.text(output))).find(error => error !== undefined);
	if (line === undefined) {
		return failure;
	}

	const [, account, verb, resource] = rbacPattern.exec(line) ?? [];
	if (account !== undefined) {
		return {
			...failure,
			message: `${failure.message}: RBAC forbids ServiceAccount/${account} to ${verb} ${resource}`,
			fix: `Grant ServiceAccount/${account} permission to ${verb} ${resource}`,
		};
	}

	// Wrapped errors end with their cause, so both ends are kept.
	const error = line.replaceAll(timestampPattern, '').replace(/\.$/v, '');
	const excerpt =
		error.length > maxErrorLength
			? `${error.slice(0, maxErrorLength / 2)}…${error.slice(-maxErrorLength / 2)}`.toWellFormed()
			: error;
	const isConfigError =
		/(?:pars|load|validat)\w* config|invalid config|unknown (?:flag|option)|flag provided but/iv.test(error);
	return {
		...failure,
		message: `${failure.message}: ${excerpt}`,
		fix: isConfigError ? 'Correct the rejected setting in the values or chart, then upgrade' : failure.fix,
	};
}
