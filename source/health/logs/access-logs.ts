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

const aspNetRequestPattern = /^Request finished HTTP\S+ [A-Z]+ https?:\/\/[^/\s]+(\/\S*)(?: \S+){0,2} - ([1-5]\d\d) /u;

/** ASP.NET Core has no access log by default, but an entry for each request. */
export function parseRequestMessage(message: string): LoggedRequest | null {
	const [, path, status] = aspNetRequestPattern.exec(message) ?? [];
	return path === undefined ? null : {path, status: Number(status)};
}

const railsRequestPattern =
	/(?:\[(?<id>[\da-f-]{32,36})\] )?\b(?:Started [A-Z]+ "(?<path>\/[^"]*)"|Completed (?<status>[1-5]\d\d) [A-Z])/u;

/** Rails logs the path of a request and its status on two lines. Returns a reader that pairs them by request ID. */
export function createRequestPairer(): (line: string) => LoggedRequest | null {
	const paths = new Map<string, string>();
	return line => {
		const {id = '', path, status} = railsRequestPattern.exec(line)?.groups ?? {};
		if (path !== undefined) {
			paths.set(id, path);
		}

		return status === undefined || !paths.has(id) ? null : {path: paths.get(id)!, status: Number(status)};
	};
}

const outboundPattern = /\boutbound\|(?<port>\d+)\|[\w.-]*\|(?<host>[\w.-]+)|\b(?:Passthrough|BlackHole)Cluster\b/u;

/** A mesh sidecar also logs the requests that the pod sends. Returns null for any other request. */
export function findOutboundTarget(line: string): string | null {
	const match = outboundPattern.exec(line);
	const {host, port} = match?.groups ?? {};
	return match && (host === undefined ? 'a host outside the mesh' : `${host}:${port}`);
}
