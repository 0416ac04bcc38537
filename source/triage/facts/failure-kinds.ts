/** Kinds of failure that read alike in most applications, and the settings that come first among the candidates. */
export type FailureKind = {
	readonly error: RegExp;
	/** Matched against a change's kind, path and text. The first pattern is the most specific. */
	readonly settings: readonly RegExp[];
	/** The settings of a server, sidecar or policy that can cause the failure in this container. */
	readonly neighborSettings?: RegExp;
};

export const nameResolutionErrorPattern =
	/no such host|\bENOTFOUND|\bEAI_AGAIN|NXDOMAIN|Unknown ?Host|unknown (?:\w+ )?server host|(?:not|to|n't) (?:be )?(?:resolve|translate host)|service not known|host not found|bad address|(?:name|DNS) resolution/iu;

export const connectionErrorPattern =
	/connection ?(?:refused|reset|closed|lost|error|failed|timed out|terminated|already closed)|\bECONN|\bETIMEDOUT|\bEHOSTUNREACH|(?:not|n't|to|timeout|error|while) connect|UnableToConnect|link failure|connect\(\) failed|connection to .* failed|closed the connection|lost connection|broken pipe|gone away|no route to host|i\/o timeout|urlopen error|no live upstreams|no server available/iu;

export const authenticationErrorPattern =
	/authentication ?(?:fail|required|error)|access[ _](?:denied|refused)|wrongpass|noauth|no password|invalid (?:username|password|credentials|token|signature)|unauthorized|decrypt|pg_hba|role \S+ does not exist/iu;

export const fileModeErrorPattern =
	/(?:invalid|bad|insecure) permissions|group or world|too open|world.(?:read|writ)able|owner only/iu;

export const lockErrorPattern =
	/(?:acquire|obtain|get|take|hold|to|not|n't) (?:\w+ ){0,3}lock|\block (?:file|DB|held)|is locked|\block.*(?:unavailable|in use)|another (?:\w+ )?(?:process|instance|server) |already running/iu;

/** The program and its stored data are of different versions. */
export const dataVersionErrorPattern =
	/(?:column|relation|table) \S+ (?:.* )?does(?: not|n't) exist|(?:unknown|no such|undefined) ?(?:column|table)|schema|migrat|incompatible|downgrad|(?:newer|later) (?:than|version)|format version|locate revision/iu;

export const missingSchemaPattern =
	/(?:relation|table|column|database) \S+ does(?: not|n't) exist|no such (?:table|column)|unknown column|(?:pending|unapplied) migration|not migrated/iu;

export const migrationPattern = /migrat|schema|flyway|liquibase|alembic|\bdb[ :-]upgrade|upgrade[ -]?db|alter table/iu;

export const listPaths = (text: string): readonly string[] => text.match(/(?<![\w.])\/[\w./-]+/gu) ?? [];

export const mentionsPath = (text: string, directory: string): boolean =>
	listPaths(text).some(path => `${path}/`.startsWith(`${directory.replace(/\/$/u, '')}/`));

const anyOf = (...patterns: readonly RegExp[]): RegExp =>
	new RegExp(patterns.map(({source}) => source).join('|'), 'iu');

const image = /\.image /u;
const identity = /runAs(?:User|Group)/u;
const credentials = /passw|requirepass|[\W_]pass\b|pwd|token|credential|(?:api|secret|access|encryption).?key/iu;
const address = /host|addr|url\b|uri\b|dsn|endpoint|upstream|proxy_pass|:\/\//iu;
const port = /(?<![a-z])port|Port|PORT|listen|LISTEN|bind|BIND/u;
const location = /(?:dir|director|file|socket|\bpid|(?:storage|data|db)\S*path|home)\w*\W{1,4}\//iu;
const mount = /\.volumeMounts|\.volumes/u;

export const failureKinds: readonly FailureKind[] = [
	// A read-only file system.
	{error: /read-only file ?system|\bEROFS/iu, settings: [/readOnly/u, mount, location]},
	// Wrong file permissions.
	{error: fileModeErrorPattern, settings: [/fsGroup|defaultMode|\bmode\b|chmod/u, mount]},
	// A permission error.
	{
		error: /permission denied(?! for)|\bEACCES|\bEPERM|not permitted|not writ[ae]+ble|AccessDeniedException|ownership|must be owned|\bas root\b/iu,
		settings: [
			identity,
			anyOf(
				/fsGroup|capabilities|defaultMode|privileged|chown|chmod|initContainers(?!\.securityContext)/u,
				location,
			),
			/securityContext/u,
		],
	},
	// An authentication failure.
	{
		error: authenticationErrorPattern,
		settings: [credentials, /^Secret |secret(?:Key)?Ref|(?<!runAs)user|auth/iu],
		neighborSettings: anyOf(credentials, /auth|hba|acl/u),
	},
	// An RBAC denial.
	{error: /is forbidden|serviceaccount/iu, settings: [/serviceAccount/iu], neighborSettings: /^(?:Cluster)?Role/u},
	// A DNS failure.
	{
		error: nameResolutionErrorPattern,
		settings: [/dnsPolicy|dnsConfig|hostNetwork|hostAliases/u, address],
		neighborSettings: /^Service \s|^NetworkPolicy/u,
	},
	// A connection failure.
	{
		error: connectionErrorPattern,
		settings: [port, address, /tls|ssl/iu],
		neighborSettings:
			/^Service (?:\s|spec\.(?:ports|selector))|^NetworkPolicy|replicas \d+ 0|\bport\b|listen|bind|tls/u,
	},
	// A failure to listen.
	{
		error: /already in use|\bEADDR|assign requested address|address family|(?:bind|listen).*denied/iu,
		settings: [/hostNetwork/u, port],
		neighborSettings: port,
	},
	// A TLS error.
	{
		error: /x509|certificate|\b(?:tls|ssl)|PKIX|PEM|HTTPS client/iu,
		settings: [/tls|ssl|cert|\.(?:crt|pem|key)\b|https|\.scheme/iu],
		neighborSettings: /tls|ssl|cert|\.crt/iu,
	},
	// A timeout.
	{
		error: /timed out|\btimeout(?:Error)?\b|deadline exceeded/iu,
		settings: [/timeout|deadline|limits\.cpu/iu],
		neighborSettings: /^NetworkPolicy/u,
	},
	// Heap exhaustion.
	{error: /\bheap\b/iu, settings: [/Xmx|heap|old.space|MaxRAM/iu, /limits\.memory/u]},
	// Memory exhaustion.
	{
		error: /\bOOM|(?<!heap )out of memory|\bMemoryError|(?:allocate|enough) memory/iu,
		settings: [/limits\.memory|Xmx|heap|old.space|maxmemory/iu, /memory|buffer|cache|workers|concurrency/iu],
		neighborSettings: /maxmemory/u,
	},
	// An exhausted limit.
	{
		error: /too many|too large|not enough|max(?:imum)? number|no space left|slots are reserved/iu,
		settings: [/max.?(?:conn|client)|connections|pool|size/iu, /replicas|workers|max/iu],
		neighborSettings: /max.?(?:conn|client)|replicas/iu,
	},
	// A lock conflict.
	{error: lockErrorPattern, settings: [/claimName/u], neighborSettings: /replicas|strategy/u},
	// A missing file.
	{
		error: /no such file|\bENOENT|FileNotFound|directory \S+ does not exist/iu,
		settings: [anyOf(/subPath|workingDir|\.items/u, location), mount],
	},
	// An HTTP error.
	{
		error: /statuscode: 40\d/u,
		settings: [/httpGet/u, /prefix|location|(?:base|root|context|external).?(?:url|path)|auth/iu],
	},
	// A mismatch with stored data.
	{error: dataVersionErrorPattern, settings: [image]},
	// A mismatch between the program and its settings.
	{
		error: /exec format|module|ImportError|NoClassDef|shared librar|: not found|command not found|executable|(?:unknown|unrecognized|unsupported) (?:long )?(?:flag|option|argument|directive)|flag provided|no longer/iu,
		settings: [anyOf(image, /\.command(?:\[0\])? /u)],
	},
];
