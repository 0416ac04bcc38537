import {shouldMaskValue} from './redact-yaml.ts';
import type {SecretSpan} from './types.ts';

/** `pattern` matches the password itself, and runs only if the text contains one of the `hints`. */
type PasswordSyntax = {readonly hints: readonly string[]; readonly pattern: RegExp};

const passwordSyntaxes: readonly PasswordSyntax[] = [
	{
		hints: [' -u', ' --user', ' --proxy-user', '\t-u'],
		pattern:
			/(?<=\s(?:-u|--user|--proxy-user)[ =]["']?[\w\-.@]{1,64}:)(?!\/\/[^\s"'@]{1,256}(?:[\s"']|$))[^\s"'@]{1,128}/gu,
	},
	{
		hints: ['mysql', 'mariadb', 'mongo', 'sqlcmd'],
		pattern:
			/(?<=\b(?:mysql|mariadb|mongo|sqlcmd)\w{0,20}\b[^\n;|]{0,200}\s-[Pp] ?["']?)(?![\s"$'-])[^\s"']{3,128}/gu,
	},
	{hints: ['redis-cli'], pattern: /(?<=\bredis-cli\b[^\n;|]{0,200}\s-a ["']?)(?![\s"$'-])[^\s"']{3,128}/gu},
	{hints: ['sshpass'], pattern: /(?<=\bsshpass -p ?["']?)(?![\s"$'-])[^\s"']{3,128}/gu},
	{hints: ['login'], pattern: /(?<=\blogin\b[^\n;|]{0,200}\s-p ?["']?)(?![\s"$'-])[^\s"']{3,128}/gu},
	{
		hints: ['password-stdin'],
		pattern:
			/(?<=\becho\s{1,8}(?:-n\s{1,8})?["']?)[^\s"$'|]{3,128}(?=["']?\s{0,8}\|[^\n]{0,200}--password-stdin)/gu,
	},
	{
		hints: ['htpasswd'],
		pattern: /(?<=\bhtpasswd\s{1,8}-\w{0,8}b\w{0,8}\s{1,8}\S{1,200}\s{1,8}\S{1,100}\s{1,8}["']?)[^\s"$']{3,128}/gu,
	},
	{
		hints: ["PASSWORD '", "password '", "Password '", 'IDENTIFIED BY', 'identified by'],
		pattern: /(?<=\b(?:password|identified by)\s{1,8}')[^\n']{1,200}/giu,
	},
	{hints: ['login'], pattern: /(?<=\blogin\s{1,10}\S{1,100}\s{1,10}password\s{1,10})\S{3,200}/gu},
	{
		hints: ['set $', 'set  $', 'set\t$'],
		pattern:
			/(?<=^[\t ]{0,80}set[\t ]{1,20}\$\w{0,60}(?:token|secret|password|key)[\t ]{1,20}["']?)[^\s"$';]{3,200}/gmu,
	},
	{
		hints: ['requirepass', 'masterauth', 'auth_pass', 'auth-pass', 'primaryauth'],
		pattern:
			/(?<=^[\t ]{0,80}(?:requirepass|masterauth|auth_pass|primaryauth|sentinel auth-pass \S{1,100})[\t ]{1,20}["']?)[^\s"']{1,200}/gmu,
	},
];

const documentSeparator = '\n---\n';

const passwordHintPattern =
	/-u|--user|mysql|mariadb|mongo|sqlcmd|redis-cli|sshpass|login|password-stdin|htpasswd|password '|identified by|set[\t ]+\$|requirepass|masterauth|auth.pass|primaryauth|-proxy-user/iu;

/**
 * Finds passwords that are identified only by their position in a command or config file (curl, database clients,
 * netrc, nginx, Redis).
 */
export const findCommandPasswords = (text: string): SecretSpan[] => {
	const spans: SecretSpan[] = [];
	if (!passwordHintPattern.test(text)) {
		return spans;
	}

	for (const {hints, pattern} of passwordSyntaxes) {
		const present = hints.filter(hint => text.includes(hint));
		if (present.length === 0) {
			continue;
		}

		// The lookbehinds run at every offset, so documents without a hint are skipped.
		let offset = 0;
		for (const document of text.split(documentSeparator)) {
			for (const {0: secret, index} of present.some(hint => document.includes(hint))
				? document.matchAll(pattern)
				: []) {
				if (shouldMaskValue('secret', secret, () => false)) {
					spans.push({start: offset + index, end: offset + index + secret.length, secret});
				}
			}

			offset += document.length + documentSeparator.length;
		}
	}

	return spans;
};
