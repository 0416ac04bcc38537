/** Recognizes the lines of HTTP access logs. */
export type LoggedRequest = {readonly path: string; readonly status: number};

const requestPattern = String.raw`\b(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS) +"?(?<path>\/[^\s"]*)`;
const statusPattern = String.raw`(?<status>[1-5]\d\d)(?![\w./]| ?ms)`;

/** The status follows the request in the Common Log Format and its relatives, and precedes it in HAProxy and Gin. */
const accessLogPatterns = [
	new RegExp(String.raw`^(?=.*\b(?:path|ur[il])="?(?<path>\/[^\s"]*)).*\bstatus(?:_code)?=${statusPattern}`, 'u'),
	new RegExp(String.raw`${requestPattern}(?: HTTP\/[\d.]+)?"?(?: [-=>]+)? (?:status[=:] ?)?${statusPattern}`, 'u'),
	new RegExp(String.raw`(?:\/\+?\d+|\|) ${statusPattern} .*${requestPattern}`, 'u'),
];

/** Pass the `fields` of a structured line. */
export function parseRequest(
	line: string,
	fields: {readonly path: string; readonly status: string} | null,
): LoggedRequest | null {
	const groups = fields ?? accessLogPatterns.map(pattern => pattern.exec(line)?.groups).find(Boolean);
	const [path, status] = [groups?.path ?? '', groups?.status ?? ''];
	return /^[1-5]\d\d$/u.test(status) && path !== '' ? {path, status: Number(status)} : null;
}

const outboundPattern = /\boutbound\|(?<port>\d+)\|[\w.-]*\|(?<host>[\w.-]+)|\b(?:Passthrough|BlackHole)Cluster\b/u;

/** A mesh sidecar also logs the requests that the pod sends. Returns null for any other request. */
export function findOutboundTarget(line: string): string | null {
	const match = outboundPattern.exec(line);
	const {host, port} = match?.groups ?? {};
	return match && (host === undefined ? 'a host outside the mesh' : `${host}:${port}`);
}
