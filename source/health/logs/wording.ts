/** Judges an English message by its words, whichever program logged it. */

/** Wording that reports a failure in an entry without a level. */
export const errorPattern =
	/(?:errors?|exception)\b|\b(?:fatal|segmentation fault|panic(?:ked)?|fail(?:ed|ure|s)?|denied|refused|cannot|unable|invalid|forbidden|unauthorized|unreachable|unavailable|unrecognized|unsupported|unexpected|unbound|init terminating|illegal|could ?n.t|can't|timed out|no (?:such|space|route)|not (?:found|defined|supported|allowed|valid|permitted)|does not exist|read-only file|already in use|out of memory|bad address|ECONN\w+|ENOTFOUND|EACCES)\b/iu;

/** Counters, settings and file names, such as `0 failed`, `error=nil` or `/var/log/error.log`. */
const harmlessMentionPattern =
	/\b(?:0|no|without) (?:error|fail|exception)\w*|\b(?:error|fail)\w*"?[=:] ?"?(?:0|null|<?nil|none|false|")(?![\w.])|[/_=-](?:error|fail)\w*|\berror[ .\-_](?:log|rate|page|report|handl|track)/giu;

/** Words that say that something failed, but not what or why. */
const genericWords = new Set(
	(
		'a abort aborted aborting above after alert all an and app application are at attempts be below boot bye cache caches ' +
		'can cannot check child code command complete config configuration container continue could crit critical details down ' +
		'due during emerg encountered err error errors exception exit exited exiting fail failed failure fatal file for found ' +
		'giving goodbye has in info init initialization initialize internal is load log logs main master more not now ' +
		'occurred of on panic pid previous proceed process program quitting request root run running s see server service shut shutdown shutting ' +
		'some something start starting startup status stopped stopping sync system terminated terminating test the there to ' +
		'recoverable returned reason mode vm context information further crash crashed died booting launch ' +
		'unable uncaught unexpected unhandled unrecoverable up wait was went were while will with worker wrong'
	).split(' '),
);

/** Wording that says why something failed, and not only what. */
const reasonPattern =
	/\b(?:denied|refused|invalid|forbidden|unauthorized|unreachable|unrecognized|unsupported|unknown|undefined|illegal|missing|required?s?|must|expired|corrupt\w*|incompatible|mismatch\w*|already|exceed\w+|timed out|timeout|empty|too \w+|out of \w+|no (?:such|space|route|module)|(?:\w*not|\w+n't|to) (?:be )?(?:found|find|locate|resolve|parse|exist|defined|set|provided|specified|supported|allowed|valid|permitted|match)|read-only|enoent|eacces|econn\w+)\b|(?<!Runtime|\b)(?:Error|Exception):/iu;

/** The names of packages and error classes, which every error of a program shares. */
const qualifierPattern = /^(?:\w+\.)*(\w+): <\1|^(?:\w+\.)*(?:Runtime)?(?:Error|Exception):|\(RuntimeError\)$/gu;

export const listSpecificWords = (message: string): readonly string[] =>
	(
		message
			.replaceAll(qualifierPattern, '')
			.toLowerCase()
			.match(/\p{Letter}+/gu) ?? []
	).filter(word => !genericWords.has(word));

/** True for messages such as `Aborting` or `Fatal errors found in configuration`. */
export const isGeneric = (message: string): boolean => listSpecificWords(message).length === 0;

export const mentionsError = (message: string): boolean =>
	errorPattern.test(message.replaceAll(harmlessMentionPattern, ''));

export const statesReason = (message: string): boolean => reasonPattern.test(message);

/** A server cannot be reached at all. Closed and reset connections are routine. */
export const unreachablePattern =
	/connection (?:to \S+ )?refused|ECONNREFUSED|ETIMEDOUT|EHOSTUNREACH|ENOTFOUND|EAI_AGAIN|no route to host|unreachable|no such host|Unknown ?Host|name resolution|service not known|(?:not|n't|to) ?(?:connect|resolve|reach)|connect\w* ?(?:time[d ]*out|error|fail)|timeout connecting|(?:dial|read udp).*i\/o timeout|not be established|no healthy upstream|no live upstreams|\bunavailable/iu;

const lifecyclePattern = /\b(?:start|boot|launch|initiali[sz]|exit|shut|terminat|abort)/iu;

/** Whether the message only says that the program or a part of it did not start, as `Failed to start the Web server`. */
export const isWrapper = (message: string): boolean =>
	isGeneric(message) ||
	(!statesReason(message) &&
		lifecyclePattern.test(message) &&
		!/\w: +\w+ |\w\/\w/u.test(message.replaceAll(qualifierPattern, '')));
