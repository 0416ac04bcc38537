/** Errors of Argo CD's application controller and repository server. The first match wins. */
import type {ErrorCause} from './causes.ts';

export type LinePattern = ErrorCause & {readonly pattern: RegExp};

/** These name their cause, in words that no other tool uses. */
export const argoErrors: readonly LinePattern[] = [
	{
		code: 'argo-repository-not-permitted',
		pattern: /(?:helm repos|application repo|sync source repo) .{1,600}? (?:is|are) not permitted in project/u,
		title: 'The Argo CD project does not allow this repository',
		meaning: 'This is a rule of the AppProject, not Kubernetes RBAC. It covers the dependencies of a chart too.',
		fix: 'Add the repository to spec.sourceRepos of the AppProject, then hard-refresh the Application',
	},
	{
		code: 'argo-destination-not-permitted',
		pattern:
			/do not match any of the allowed destinations in project|(?:namespace \S*|application destination \{.*\}) is not permitted in project/u,
		title: 'The Argo CD project does not allow this cluster or namespace',
		meaning: 'This is a rule of the AppProject, not Kubernetes RBAC.',
		fix: 'Correct the destination, or add it to spec.destinations of the AppProject',
	},
	{
		code: 'argo-kind-not-permitted',
		pattern: /[rR]esource \S*:\w+ is not permitted in project/u,
		title: 'The Argo CD project does not allow this kind of resource',
		meaning: 'This is a rule of the AppProject, not Kubernetes RBAC.',
		fix: 'Allow the kind in the clusterResource or namespaceResource whitelist and blacklist of the AppProject, or turn the resource off',
	},
	{
		code: 'argo-project-unavailable',
		pattern: /[aA]pplication referencing project \S+ which does not exist|is not permitted to use project/u,
		title: 'The Argo CD project is missing or closed to this Application',
		meaning: 'Argo CD does not sync an Application without a project that it may use.',
		fix: "Correct spec.project, create the AppProject, or add the Application's namespace to its spec.sourceNamespaces",
	},
	{
		code: 'argo-service-account-missing',
		pattern: /no matching service account found for destination server/u,
		title: 'The Argo CD project has no service account for this destination',
		meaning: 'Argo CD is set to impersonate a service account when it syncs.',
		fix: 'Add the destination to spec.destinationServiceAccounts of the AppProject',
	},
	{
		code: 'argo-cluster-unknown',
		pattern:
			/there are no clusters with this name|(?:[Uu]nable to get|destination|error getting) cluster.*cluster \S+ not found/u,
		title: 'Argo CD does not know the destination cluster',
		meaning: 'No registered cluster has the name or URL in spec.destination.',
		fix: 'Compare it with argocd cluster list, or register the cluster',
	},
	{
		code: 'argo-source-incomplete',
		pattern: /spec\.source\.(?:repoURL and .{1,80} are|targetRevision is) required/u,
		title: 'The source of the Application is incomplete',
		meaning: 'Argo CD generated no manifests, so it applied nothing.',
		fix: 'Set the field that the message names',
	},
	{
		code: 'argo-revision-missing',
		pattern: /[uU]nable to resolve \S+ to a commit SHA|version matching constraint not found in \d+ tags/u,
		title: 'The repository has no such branch, tag or version',
		meaning: 'Argo CD generated no manifests, so it applied nothing.',
		fix: 'Correct targetRevision, or push the revision',
	},
	{
		code: 'argo-path-invalid',
		pattern:
			/app path (?:does not exist|is not a directory|is absolute|outside root)|resolved to outside repository root/u,
		title: 'A path of the Application is not usable in its repository',
		meaning: 'Argo CD generated no manifests, so it applied nothing.',
		fix: 'Correct the path so that it lies inside the repository at targetRevision',
	},
	{
		code: 'argo-sync-window',
		pattern: /[bB]locked by sync window/u,
		title: 'An Argo CD sync window blocks the sync',
		meaning: 'The AppProject restricts when its Applications may sync.',
		fix: 'Wait for the window, which argocd proj windows list shows, or have manualSync enabled on it',
	},
	{
		code: 'argo-operation-running',
		pattern:
			/(?:FailedPrecondition desc =|Unable to (?:deploy revision|sync):) another operation is already in progress/u,
		title: 'Argo CD is already running an operation on the Application',
		meaning: 'This is not a Helm lock.',
		fix: 'Wait with argocd app wait --operation, or end it with argocd app terminate-op',
	},
	{
		code: 'argo-resource-shared',
		pattern: /\w\/\S+ is part of applications \S+ and \S+/u,
		title: 'Two Argo CD Applications manage the same resource',
		meaning: 'Each sync takes it from the other one, or fails if FailOnSharedResource is set.',
		fix: 'Rename the resource, or leave it out of one Application',
	},
	{
		code: 'argo-resource-repeated',
		pattern: /appeared \d+ times among application resources/u,
		title: 'The Application renders a resource more than once',
		meaning: 'Argo CD uses only the last copy.',
		fix: 'Remove or rename the duplicate, unless one source is meant to override another',
	},
	{
		code: 'argo-namespace-missing',
		pattern: /Namespace for \S+ .{1,200}Kind=\w+ is missing/u,
		title: 'A resource of the Application has no namespace',
		meaning: 'Neither its manifest nor the destination sets one.',
		fix: 'Set spec.destination.namespace',
	},
	{
		code: 'argo-repository-denied',
		pattern:
			/failed to authenticate to git repository|(?:failed to list refs|repositor(?:y|ies) not accessible|ComparisonError|failed to generate manifest).*(?:authentication required|authorization failed|[rR]epository not found|ssh: unable to authenticate|Permission denied \(publickey|SSH agent requested|could not read Username)/u,
		title: 'Argo CD cannot log in to the repository',
		meaning:
			'Its credentials are missing or rejected, or the URL is wrong. Git hosts also hide a private repository as not found.',
		fix: "Compare the Application's repoURL with argocd repo list, and renew the credentials",
	},
	{
		code: 'argo-repository-untrusted',
		pattern:
			/(?:failed to list refs|repositor(?:y|ies) not accessible|failed to generate manifest).*(?:knownhosts: key|Host key verification failed|x509: )/u,
		title: 'Argo CD does not trust the host of the repository',
		meaning: 'It could not verify the SSH host key or TLS certificate.',
		fix: 'Verify the key or certificate, then add it with argocd cert add-ssh or add-tls',
	},
	{
		code: 'argo-repo-server-unreachable',
		pattern: /(?:ComparisonError|Failed to load target state).*code = Unavailable.*(?::8081\b|repo-server)/u,
		title: 'Argo CD cannot reach its repository server',
		meaning: 'Argo CD generated no manifests, so it applied nothing.',
		fix: 'Check the pods, Service and NetworkPolicies of argocd-repo-server',
	},
];

/** These name only the step that failed, so an error of Helm inside them says more. */
export const argoStepErrors: readonly LinePattern[] = [
	{
		code: 'argo-diff-failed',
		pattern:
			/[fF]ailed to compare desired state to live state|pre-diff normalization|error calculating structured merge diff/u,
		title: 'Argo CD cannot compare a resource with its live state',
		meaning:
			'Nothing was applied. If a field is "not declared in schema", Argo CD is older than the cluster or the CRD, and the chart is not at fault.',
		fix: 'Update Argo CD or hard-refresh the Application; ServerSideDiff=true lets the API server compare instead',
	},
	{
		code: 'argo-dependency-failed',
		pattern: /`helm (?:dependency build|pull|repo add)[^`]*` failed/u,
		title: 'Argo CD failed or timed out fetching the chart or its dependencies',
		meaning: 'Nothing was applied. Argo CD caches this error, so it can outlast its cause.',
		fix: 'Check that argocd-repo-server reaches the repositories within ARGOCD_EXEC_TIMEOUT, then hard-refresh the Application',
	},
	{
		code: 'argo-render-timeout',
		pattern:
			/(?:ComparisonError|failed to generate manifest|Manifest generation error).*(?:DeadlineExceeded|failed timeout after)/u,
		title: 'Argo CD timed out generating the manifests',
		meaning: 'This is not a Helm wait, and nothing was applied.',
		fix: 'Check the load and logs of argocd-repo-server, or raise its timeouts, then hard-refresh the Application',
	},
	{
		code: 'argo-repository-unavailable',
		pattern:
			/repositor(?:y|ies) not accessible: |desc = (?:failed to list refs|Failed to fetch (?:default|revision \S+)): /u,
		title: 'Argo CD cannot read the repository',
		meaning: 'Argo CD generated no manifests, so it applied nothing.',
		fix: 'Start from the end of the message, and check the connection status in argocd repo list',
	},
];
