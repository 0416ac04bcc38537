const maxReasonLines = 8;

const maxRejectedValueLength = 200;

/** The API server quotes a rejected structure whole, such as a Job's pod template, before it gives the reason. */
export const shortenRejectedValues = (text: string): string =>
	text.replaceAll(/(?<=Invalid value: )[^\s"{]{0,100}\{.*?\}(?=: )/gu, value =>
		value.length > maxRejectedValueLength ? '{…}' : value,
	);

/** Helm and the API server often introduce an error on one line and give its reason on the following ones. */
export function summarizeError(text: string | null): string {
	const [first = '', ...rest] = shortenRejectedValues(text ?? '')
		.split('\n')
		.map(line => line.trim());
	if (!/:(?:\d+)?$/u.test(first)) {
		return first;
	}

	// Patch lists can contain the values of environment variables.
	const reasons = rest.filter(line => line !== '' && !line.startsWith('[map['));
	return [first, ...reasons.slice(0, maxReasonLines), ...(reasons.length > maxReasonLines ? ['…'] : [])].join(' ');
}

const rejectionPatterns: readonly RegExp[] = [
	/denied (?:the )?request: (?<reason>.+)/u,
	/Invalid value: (?:"(?:[^"\\]|\\.)*"|[\w\-.]+|.*[)\]}]): (?<reason>.+)/u,
	/Unsupported value: "[^"]*": (?<reason>.+)/u,
	/: (?<reason>(?:Required value|Forbidden|Duplicate value|Not found|Too long|Too many)\b.*)/u,
	/(?<reason>unknown field "[^"]+"|missing required field "[^"]+"|field not declared in schema)/u,
	/(?<reason>cannot unmarshal \w+ into .+|expected (?:string|numeric|boolean|list|map)\b)/u,
];

/** Extracts the API server's reason for rejecting a resource. */
export function extractRejectionReason(text: string): string | null {
	const clause = summarizeError(text).split(' && ', 1)[0]!;
	const reason = rejectionPatterns.map(pattern => pattern.exec(clause)?.groups?.['reason']).find(Boolean);
	return reason?.split(/ \(e\.g\. |, (?:spec|metadata)\./u, 1)[0]!.replace(/\.$/u, '') ?? null;
}

/** Go wraps an error as `context: cause`. A colon inside quotes or brackets belongs to a value. */
const errorLayerPattern = /(?:"(?:[^"\\]|\\.)*"|\{[^{}]*\}|\([^()]*\)|[^:]|:(?! ))+/gu;

/** A last layer such as `EOF` or `not found` says too little without the one before it. */
const minInnermostLength = 30;
const maxInnermostLength = 200;

/** Strips the layers that Helm and the API server wrap around an error. */
export function extractInnermostError(text: string): string {
	const message = text
		.replaceAll(/\s+/gu, ' ')
		.replace(/^.*\d errors? occurred: \* /u, '')
		.trim();
	const starts = Array.from(message.matchAll(errorLayerPattern), ({index}) => index);
	const error = message.slice(starts.findLast(start => message.length - start >= minInnermostLength)).trim();
	return error.length > maxInnermostLength ? `${error.slice(0, maxInnermostLength)}…` : error;
}

/** What Helm did about a failure under `--atomic` or `--rollback-on-failure`. */
type FailureOutcome = {readonly code: string; readonly summary: string};

const outcomes: ReadonlyArray<FailureOutcome & {readonly pattern: RegExp}> = [
	{
		code: 'rollback-failed',
		pattern: /error\s+occurred\s+while\s+rolling\s+back/u,
		summary:
			'The automatic rollback failed too, so resources may be a mix of two revisions. Run triage before retrying.',
	},
	{
		code: 'uninstall-failed',
		pattern: /error\s+occurred\s+while\s+uninstalling/u,
		summary: 'The automatic uninstall failed too, so records and resources may remain.',
	},
	{
		code: 'rolled-back',
		pattern: /has\s+been\s+rolled\s+back\s+due/u,
		summary: 'Helm rolled the release back, so the change is not live.',
	},
	{
		code: 'uninstalled',
		pattern: /has\s+been\s+uninstalled\s+due/u,
		summary: 'Helm uninstalled the release. Install it again once the cause is gone.',
	},
];

export const findFailureOutcome = (text: string): FailureOutcome | null =>
	outcomes.find(({pattern}) => pattern.test(text)) ?? null;
