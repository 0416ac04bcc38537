/** Error pattern, cause and fix for each kind of rejection (verified on Helm 3.22.0 and 4.3.1). */
const clusterRejectionPatterns: ReadonlyArray<readonly [RegExp, string, string]> = [
	[/exceeded quota|failed quota/iv, 'the namespace quota is exhausted', 'a higher ResourceQuota or lower usage'],
	[/denied the request/iv, 'an admission webhook denied the request', 'the change that the webhook\'s message asks for'],
	[/failed calling webhook|failed to call webhook|no endpoints available/iv, 'an admission webhook did not respond', 'ready pods behind the webhook'],
	[/validatingadmissionpolicy/iv, 'an admission policy denied the request', 'the change that the policy\'s message asks for'],
	[/violates podsecurity/iv, 'Pod Security admission denied the request', 'pods that meet the namespace\'s Pod Security level'],
	[/being terminated/iv, 'the namespace is being deleted', 'a recreated or different namespace'],
	[/no matches for kind|crds? /iv, 'the cluster does not serve a kind', 'the missing CRDs installed'],
];

/** Maps an error message to its cause (`block`) and fix (`mend`). Returns null if it is not a cluster rejection. */
export const classifyClusterRejection = (text: string): {readonly block: string; readonly remedy: string} | null => {
	const found = clusterRejectionPatterns.find(([pattern]) => pattern.test(text));
	return found === undefined ? null : {block: found[1], remedy: found[2]};
};
