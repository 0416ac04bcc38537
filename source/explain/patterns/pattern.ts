import {getErrorCause, normalizeMessage} from '../causes.ts';
import type {ErrorSignature, RuleId} from '../types.ts';

type SignatureOptions = Partial<Omit<ErrorSignature, 'row' | 'depth' | 'find' | 'isBroad'>>;

/** Rules that cover unrelated causes, so that their advice fits no single message. */
type UmbrellaRuleId =
	| 'cluster-blocks'
	| 'object-invalid'
	| 'values-lost'
	| 'mixed-writers'
	| 'history-hole'
	| 'not-ready';

/**
 * For text that shows only where to look, such as `cannot patch`. Unless a cause from the catalog explains the rest of
 * the message, its finding is broad: never certain, and without the advice of the rule.
 */
export const defineBroadSignature = (
	ruleId: RuleId,
	depth: number,
	literals: readonly string[],
	options: SignatureOptions = {},
): ErrorSignature => ({
	row: ruleId,
	depth,
	find: literals,
	confidence: 'certain',
	alternatives: [],
	needs: null,
	unless: null,
	isWeak: false,
	isBroad: true,
	...options,
});

/** For text that means just what its rule says, whatever surrounds it. */
export const defineExactSignature = (
	ruleId: Exclude<RuleId, UmbrellaRuleId>,
	depth: number,
	literals: readonly string[],
	options: SignatureOptions = {},
): ErrorSignature => ({...defineBroadSignature(ruleId, depth, literals, options), isBroad: false});

/** For text that counts only if the pattern of a cause matches too. */
export const defineCauseSignature = (
	code: string,
	depth: number,
	literals: readonly string[],
	{needs, ...options}: SignatureOptions = {},
): ErrorSignature => {
	const {rules, pattern} = getErrorCause(code);
	return defineBroadSignature(rules![0]!, depth, literals, {
		needs: {test: text => pattern!.test(normalizeMessage(text)) && needs?.test(text) !== false},
		...options,
	});
};

/**
 * Ranks errors by how deeply Helm nests them, so that the root cause wins when several match one message. Helm wraps an
 * API error in the action (`cannot patch`), then the phase (`hooks failed`), then the outcome (`has been rolled back
 * due to atomic being set`).
 */
export const errorDepths = {
	/** A hook resource left over from an earlier run. The resulting API error is only a symptom. */
	leftover: 95,
	admission: 90,
	namespace: 85,
	record: 80,
	permissions: 75,
	owner: 70,
	field: 66,
	schema: 60,
	template: 58,
	ledger: 56,
	connection: 50,
	hook: 40,
	uninstall: 30,
	act: 20,
	wait: 15,
	end: 5,
} as const;

/** Error prefixes specific to Helm and tools that call it. A bare `Error: ` could come from any program. */
export const helmErrorPrefixSource = String.raw`(?:UPGRADE|INSTALLATION|ROLLBACK)\s+FAILED|\b[Hh]elm\s+(?:install|upgrade|rollback|uninstall|test|release|chart)\b|\bcannot\s+patch\s+\S{1,255}\s+with\s+kind\b|\b[Uu]nable\s+to\s+(?:continue\s+with\s+(?:install|update)|build\s+kubernetes\s+object)|\b(?:Upgrade|Rollback|Release|Install(?:ation)?)\s+"[^"]{1,253}"\s+failed|\bfailed,\s+and\s+has\s+been\s|\brelease\s+[0-9a-z][\-.0-9a-z]{0,60}\s+failed:|\b(?:pre|post)-\w{1,20}\s+hooks\s+failed:|\bfailed\s+(?:pre|post)-\w{1,20}:|\boriginal\s+\w{1,20}\s+error:|\bsh\.helm\.release|\b(?:create|update|get|list|query|delete|uninstall):\s+[Ff]ailed\s+to\b|\brelease\s+\S{1,60}\s+with\s+chart\b`;

export const helmErrorPattern = new RegExp(helmErrorPrefixSource, 'u');

/** Also matches the generic `Error: ` prefix. */
export const helmOrGenericErrorPattern = new RegExp(String.raw`${helmErrorPrefixSource}|(?:^|\n)Error:\s`, 'u');

/** Matches Helm's description of a failed operation, up to the colon that precedes the cause. */
const failedOperationSource = String.raw`(?:(?:UPGRADE|INSTALLATION|ROLLBACK)\s+FAILED|\b[Hh]elm\s+\w{1,20}\s+failed|"\s+failed|\brelease\s+\S{1,60}\s+failed|\bwith\s+chart\s+\S{1,200}|\bbeing\s+set|\boriginal\s+\w{1,20}\s+error|\bhooks\s+failed|\bfailed\s+(?:pre|post)-\w{1,20}|\b(?:create|update|get|list|query|delete):\s+failed\s+to\s+[^\n:]{1,120}|\brolling\s+back\s+the\s+release|\bunreachable):\s+`;

/** Builds a pattern that matches `cause` (regular expression source) shortly after a failed Helm operation. */
export const buildCausePattern = (cause: string): string =>
	String.raw`${failedOperationSource}(?:[^\n:]{0,100}:\s+(?:\*\s+)?){0,3}(?:${cause})`;

/** An unreachable chart repository is not a problem with the release. */
export const chartRepositoryPattern =
	/\.tgz\b|index\.yaml|chart\s+repository|\bregistry\b|\boci:\/\/|failed\s+to\s+(?:download|fetch|pull)|repo(?:sitory)?\s+(?:update|add)|\/v2\//iu;

export const kubernetesApiUrlPattern =
	/https?:\/\/[^\s"/]{1,300}\/(?:api(?:\/v1(?:\/(?:namespaces|nodes|secrets|configmaps|pods|services)\b|[\s"?]|$)|[\s"?]|$)|apis(?:\/[a-z]|[\s"?]|$)|version\b|openapi\/v)/u;
