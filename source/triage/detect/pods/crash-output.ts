import type {Redactor} from '../../../redact/types.ts';
import {isApiObject, parseJson, type ApiObject} from '../../../shared/json.ts';
import {getContainerStatuses, textAt} from '../../../kubernetes/fields.ts';
import type {PodFailure} from '../types.ts';

const maxErrorLength = 180;
const maxRelatedErrors = 4;

const errorPattern =
	/error|fatal|panic|exception|fail|denied|refused|cannot|unable|invalid|forbidden|emerg|not found|no such|unknown (?:flag|option)|not defined|could ?n.t|can't|unrecognized|unsupported|unexpected|illegal|no longer|not (?:supported|allowed|valid)|timed out/iv;
const stackFramePattern = /^(?:at |File "|raise |throw |panic\()|^\S+\.go:\d+(?: \+0x\w+)?$|^[\w\-]+[.\/]\S*\(.*\)$/v;
/** Routine messages, usage text and errors that only follow from an earlier one. */
const noisePattern =
	/\b(?:INFO|DEBUG)\b|level\W+(?:info|debug)|^-|[cC]aches? to (?:be )?sync|exit (?:status|code) \d+\W*$|[sS]hutting down|--help|[fF]or more (?:info|details)/v;
export const timestampPattern =
	/^[EFIW]\d{4} [^\]]+\] |^\[?\d{4}[\-\/]\d\d[\-\/]\d\d[ T][\d+,.:Z]+\]? |\b(?:ts|time|caller|level)=\S+ /gv;
const kubeletPrefixPattern =
	/^.*(?:desc = |for volume "[^"]+" : |container init: |probe \w+:|denied (?:the )?request:)/v;
const rbacPattern = /system:serviceaccount:[\w\-]+:([\w.\-]+)\W+cannot (\w+) resource \W+([\w.\/\-]+)/v;

const connectionErrorPattern = /connection refused|ECONNREFUSED|(?:not|n't|to) connect|no route to host|i\/o timeout/iv;

/** Errors that read alike in most applications. The first match gives the fix. */
const commonErrors: ReadonlyArray<readonly [pattern: RegExp, fix: string]> = [
	[/exec format error/iv, "Use an image for the node's architecture, or set a kubernetes.io/arch nodeSelector"],
	[/read-only file ?system/iv, 'Mount a writable volume, such as an emptyDir, at the path in the error'],
	[/(?:bind|listen)\b.*permission denied/iv, 'Listen on a port above 1023, or add the NET_BIND_SERVICE capability'],
	[
		/permission denied(?! (?:for|to) )|EACCES|not writ[ae]+ble|AccessDeniedException: \//iv,
		"Give the container's user access to the path: set fsGroup or runAsUser, or mount a writable volume",
	],
	[/operation not permitted/iv, 'Allow the operation in the securityContext, or disable the step that needs it'],
	[/no space left/iv, 'Expand the volume, or free space on it'],
	[/address already in use|EADDRINUSE/iv, 'Use a port that is free in the pod, or on the node with hostNetwork'],
	[/address family not supported/iv, "Listen on an address of the cluster's IP family"],
	[
		/(?:invalid|pars|NumberFormat|integer).*tcp:\/\/\d|tcp:\/\/\d.*(?:invalid|not a valid)/iv,
		"Set enableServiceLinks: false, because a Service's _PORT variable overrides a setting",
	],
	[
		/authentication failed|access denied for|WRONGPASS|NOAUTH/iv,
		'Set the credentials that the server expects; a database keeps those from its first start',
	],
	[/x509:|certificate verify failed|PKIX path/iv, "Trust the server's CA, or reissue its certificate"],
	[
		/no such host|ENOTFOUND|UnknownHost|not (?:resolve|translate) host|service not known|host not found|bad address/iv,
		'Correct the host name in the values, or create its Service',
	],
	[/no matches for kind/iv, 'Install the CRD, or use a version of the application that supports this cluster'],
	[/files are incompatible/iv, 'Run the version that wrote the data, and migrate the data before upgrading'],
	[
		/(?:pars|load|validat)\w* config|invalid config|(?:unknown|unrecognized) (?:long )?(?:flag|option|field|argument|setting|directive)|flag provided but/iv,
		'Correct the rejected setting in the values or chart, then upgrade',
	],
	[
		/is required|must (?:be )?(?:set|provide|specif)|is (?:not set|missing)|missing required/iv,
		'Provide the missing setting in the values, then upgrade',
	],
	[connectionErrorPattern, 'Correct the address in the values, or restore the server behind it'],
];

const findCommonFix = (line: string): string | undefined => commonErrors.find(([pattern]) => pattern.test(line))?.[1];

export const isErrorLine = (line: string): boolean =>
	(errorPattern.test(line) || findCommonFix(line) !== undefined) && !stackFramePattern.test(line);

/** Such a failure often only follows from that of another workload. */
export const isConnectionError = ({message}: PodFailure): boolean => connectionErrorPattern.test(message);

/** Prefers a specific error to the general ones that follow it, and any error to a warning. */
function findLastError(output: string): string | undefined {
	// A line that ends with a colon continues on the next one.
	const lines = output
		.replaceAll(/:\r?\n\s*/gv, ': ')
		.split('\n')
		.map(line => line.trim())
		.filter(line => isErrorLine(line) && !noisePattern.test(line));
	const errors = lines.filter(line => !/\bwarn(?:ing)?\b/iv.test(line));
	// Applications retry connections, so an earlier connection error may have passed.
	const isSpecific = (line: string): boolean =>
		rbacPattern.test(line) || (findCommonFix(line) !== undefined && !connectionErrorPattern.test(line));
	return errors.slice(-maxRelatedErrors).findLast(line => isSpecific(line)) ?? errors.at(-1) ?? lines.at(-1);
}

function extractMessage(line: string): string {
	const entry = parseJson(line);
	const parts = isApiObject(entry) ? ['msg', 'message', 'err', 'error'].flatMap(key => textAt(entry, key) ?? []) : [];
	return parts.length > 0 ? parts.join(': ') : line.replaceAll(timestampPattern, '');
}

/** Keeps both ends, because wrapped errors end with their cause. Redact first: a cut secret is not recognized. */
export function shortenError(text: string): string {
	const error = text.replaceAll(/\s+/gv, ' ').trim().replace(/\.$/v, '');
	return error.length > maxErrorLength
		? `${error.slice(0, maxErrorLength / 2)}…${error.slice(-maxErrorLength / 2)}`.toWellFormed()
		: error;
}

export function getTerminationMessage(pod: ApiObject, container: string | null): string {
	const status = getContainerStatuses(pod).find(({name}) => name === container) ?? {};
	return textAt(status, 'state.terminated.message') ?? textAt(status, 'lastState.terminated.message') ?? '';
}

/** Adds the application's own error from the first of `outputs` that contains one, or else that of Kubernetes. */
export function explainCrash(
	failure: PodFailure,
	outputs: readonly string[],
	redactor: Pick<Redactor, 'text'>,
): PodFailure {
	const hasExited = failure.code === 'crash-loop' || failure.code === 'container-failed';
	// A running application also logs harmless errors, so only well-known ones count.
	const line = (hasExited || (failure.isApplicationError === true && failure.code !== 'oom-killed') ? outputs : [])
		.flatMap(output => findLastError(redactor.text(output)) ?? [])
		.find(error => hasExited || rbacPattern.test(error) || findCommonFix(error) !== undefined);
	if (line === undefined) {
		const detail = shortenError(redactor.text(failure.detail ?? '').replace(kubeletPrefixPattern, ''));
		return detail === '' ? failure : {...failure, message: `${failure.message}: ${detail}`};
	}

	const [, account, verb, resource] = rbacPattern.exec(line) ?? [];
	if (account !== undefined) {
		return {
			...failure,
			message: `${failure.message}: RBAC forbids ServiceAccount/${account} to ${verb} ${resource}`,
			fix: `Grant ServiceAccount/${account} permission to ${verb} ${resource}`,
		};
	}

	const error = shortenError(redactor.text(extractMessage(line)));
	return {
		...failure,
		message: `${failure.message}${hasExited ? ':' : ' and logs:'} ${error}`,
		// The error of a running application may be unrelated, so the original fix still applies.
		fix: hasExited ? (findCommonFix(line) ?? failure.fix) : `${findCommonFix(line)}. Otherwise: ${failure.fix}`,
	};
}
