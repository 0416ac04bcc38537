/** Kinds of failure that read alike in most applications, and the settings that can cause each. */
export type FailureKind = {
	/** Completes "this setting can cause". */
	readonly label: string;
	readonly error: RegExp;
	/** Matched against a change's kind, path and text. The first pattern is the most specific. */
	readonly settings: readonly RegExp[];
	/** The settings of a server, sidecar or policy that can cause the failure in this container. */
	readonly neighborSettings?: RegExp;
};

export const nameResolutionErrorPattern =
	/no such host|\bENOTFOUND|\bEAI_AGAIN|NXDOMAIN|Unknown ?Host|unknown (?:\w+ )?server host|(?:not|to|n't) (?:be )?(?:resolve|translate host)|service not known|host not found|bad address|name resolution/iv;

export const connectionErrorPattern =
	/connection ?(?:refused|reset|closed|lost|error|failed|timed out|terminated|already closed)|\bECONN|\bETIMEDOUT|\bEHOSTUNREACH|(?:not|n't|to|timeout|error|while) connect|connect\(\) failed|connection to .* failed|closed the connection|lost connection|broken pipe|gone away|no route to host|i\/o timeout|urlopen error|no live upstreams|no server available/iv;

export const authenticationErrorPattern =
	/authentication ?(?:fail|required|error)|access[ _](?:denied|refused)|wrongpass|noauth|no password|invalid (?:username|password|credentials|token|signature)|unauthorized|decrypt|pg_hba|role \S+ does not exist/iv;

export const fileModeErrorPattern =
	/(?:invalid|bad|insecure) permissions|group or world|too open|world.(?:read|writ)able|owner only/iv;

export const lockErrorPattern =
	/(?:acquire|obtain|get|take|hold|to|not|n't) (?:\w+ ){0,3}lock|\block (?:file|DB|held)|is locked|\block.*(?:unavailable|in use)|another (?:\w+ )?(?:process|instance|server) |already running/iv;

/** The program and its stored data are of different versions. */
export const dataVersionErrorPattern =
	/(?:column|relation|table) \S+ (?:.* )?does(?: not|n't) exist|(?:unknown|no such|undefined) ?(?:column|table)|schema|migrat|incompatible|downgrad|(?:newer|later) (?:than|version)|format version|locate revision/iv;

const anyOf = (...patterns: readonly RegExp[]): RegExp =>
	new RegExp(patterns.map(({source}) => source).join('|'), 'iv');

const image = /\.image /v;
const identity = /runAs(?:User|Group)/v;
const credentials = /passw|requirepass|[\W_]pass\b|pwd|token|credential|(?:api|secret|access|encryption).?key/iv;
const address = /host|addr|url\b|uri\b|dsn|endpoint|upstream|proxy_pass|:\/\//iv;
const port = /(?<![a-z])port|Port|PORT|listen|LISTEN|bind|BIND/v;
const location = /(?:dir|director|file|socket|\bpid|(?:storage|data|db)\S*path|home)\w*\W{1,4}\//iv;
const mount = /\.volumeMounts|\.volumes/v;

export const failureKinds: readonly FailureKind[] = [
	{
		label: 'a read-only file system',
		error: /read-only file ?system|\bEROFS/iv,
		settings: [/readOnly/v, mount, location],
	},
	{
		label: 'wrong file permissions',
		error: fileModeErrorPattern,
		settings: [/fsGroup|defaultMode|\bmode\b|chmod/v, mount],
	},
	{
		label: 'a permission error',
		error: /permission denied(?! for)|\bEACCES|\bEPERM|not permitted|not writ[ae]+ble|AccessDeniedException|ownership|must be owned|\bas root\b/iv,
		settings: [
			identity,
			anyOf(/fsGroup|capabilities|defaultMode|privileged|chown|chmod|initContainers/v, location),
			/securityContext/v,
		],
	},
	{
		label: 'an authentication failure',
		error: authenticationErrorPattern,
		settings: [credentials, /^Secret |secret(?:Key)?Ref|(?<!runAs)user|auth/iv],
		neighborSettings: anyOf(credentials, /auth|hba|acl/v),
	},
	{
		label: 'an RBAC denial',
		error: /is forbidden|serviceaccount/iv,
		settings: [/serviceAccount/iv],
		neighborSettings: /^(?:Cluster)?Role/v,
	},
	{
		label: 'a DNS failure',
		error: nameResolutionErrorPattern,
		settings: [/dnsPolicy|dnsConfig|hostNetwork|hostAliases/v, address],
		neighborSettings: /^Service \s|^NetworkPolicy/v,
	},
	{
		label: 'a connection failure',
		error: connectionErrorPattern,
		settings: [port, address, /tls|ssl/iv],
		neighborSettings:
			/^Service (?:\s|spec\.(?:ports|selector))|^NetworkPolicy|replicas \d+ 0|\bport\b|listen|bind|tls/v,
	},
	{
		label: 'a failure to listen',
		error: /already in use|\bEADDR|assign requested address|address family|(?:bind|listen).*denied/iv,
		settings: [/hostNetwork/v, port],
		neighborSettings: port,
	},
	{
		label: 'a TLS error',
		error: /x509|certificate|\b(?:tls|ssl)|PKIX|PEM|HTTPS client/iv,
		settings: [/tls|ssl|cert|\.(?:crt|pem|key)\b|https|\.scheme/iv],
		neighborSettings: /tls|ssl|cert|\.crt/iv,
	},
	{
		label: 'a timeout',
		error: /timed out|\btimeout(?:Error)?\b|deadline exceeded/iv,
		settings: [/timeout|deadline|limits\.cpu/iv],
		neighborSettings: /^NetworkPolicy/v,
	},
	{label: 'heap exhaustion', error: /\bheap\b/iv, settings: [/Xmx|heap|old.space|MaxRAM/iv, /limits\.memory/v]},
	{
		label: 'memory exhaustion',
		error: /\bOOM|(?<!heap )out of memory|\bMemoryError|(?:allocate|enough) memory/iv,
		settings: [/limits\.memory|Xmx|heap|old.space|maxmemory/iv, /memory|buffer|cache|workers|concurrency/iv],
		neighborSettings: /maxmemory/v,
	},
	{
		label: 'an exhausted limit',
		error: /too many|too large|not enough|max(?:imum)? number|no space left|slots are reserved/iv,
		settings: [/max.?(?:conn|client)|connections|pool|size/iv, /replicas|workers|max/iv],
		neighborSettings: /max.?(?:conn|client)|replicas/iv,
	},
	{
		label: 'a lock conflict',
		error: lockErrorPattern,
		settings: [/claimName/v],
		neighborSettings: /replicas|strategy/v,
	},
	{
		label: 'a missing file',
		error: /no such file|\bENOENT|FileNotFound|directory \S+ does not exist/iv,
		settings: [anyOf(/subPath|workingDir|\.items/v, location), mount],
	},
	{
		label: 'an HTTP error',
		error: /statuscode: 40\d/v,
		settings: [/httpGet/v, /prefix|location|(?:base|root|context|external).?(?:url|path)|auth/iv],
	},
	{label: 'a mismatch with stored data', error: dataVersionErrorPattern, settings: [image]},
	{
		label: 'a mismatch between the program and its settings',
		error: /exec format|module|ImportError|NoClassDef|shared librar|: not found|command not found|executable|(?:unknown|unrecognized|unsupported) (?:long )?(?:flag|option|argument|directive)|flag provided|no longer/iv,
		settings: [image],
	},
];
