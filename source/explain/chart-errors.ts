import {argoErrors, argoStepErrors, type LinePattern} from './argo-errors.ts';
import type {ErrorCause} from './causes.ts';

const meaning = 'Helm stopped before it changed the release.';

/** The first match wins. */
const chartErrors: readonly LinePattern[] = [
	...argoErrors,
	{
		code: 'chart-dependency-missing',
		pattern:
			/missing in charts\/ directory|Chart\.lock\) is out of sync|no repository definition for|can't get a valid version for/u,
		title: 'The dependencies of the chart are missing or outdated',
		meaning,
		fix: 'Run helm dependency update in the chart directory',
	},
	{
		code: 'chart-access-denied',
		pattern:
			/(?:FetchReference|\.tgz|index\.yaml|\/v2\/\S+\/(?:manifests|tags)\/).*(?:credential not found|\b40[13]\b|[uU]nauthorized|denied)|(?:Error|FAILED): (?:failed to authorize|pull access denied)/u,
		title: 'The chart repository denied access',
		meaning,
		fix: 'Check that the repository still has this URL, and log in with helm registry login or helm repo add --username',
	},
	{
		code: 'chart-repository-unreachable',
		pattern:
			/(?:FetchReference|\.tgz|index\.yaml|\/v2\/\S+\/(?:manifests|tags|blobs)\/).*(?:x509:|tls: |HTTP response to HTTPS|dial tcp|deadline exceeded|timeout|connection reset|\bEOF\b|\b(?:429|50[0234])\b)/u,
		title: 'The chart repository is unreachable, overloaded or not trusted',
		meaning: `The cluster is not at fault. ${meaning}`,
		fix: 'Check the network and proxy; use --ca-file for a private CA, --plain-http for a registry without TLS, and log in for a higher rate limit',
	},
	{
		code: 'chart-archive-missing',
		pattern: /failed to fetch \S+\.tgz ?: 404/u,
		title: 'The chart repository lists an archive that is not there',
		meaning,
		fix: 'Run helm repo update; if the index still lists this version, choose another or have it published again',
	},
	{
		code: 'chart-unavailable',
		pattern:
			/failed to download "|FAILED: failed to (?:download|fetch)|no cached repo found|chart ["'][^"']+["'] .*not found in|: (?:repo \S+|path "[^"]+") not found|not a valid chart repository|"FetchReference"|[uU]nable to locate any tags in provided repository|could not locate a version matching|non-absolute URLs should be in form|no chart (?:name|version) found|(?:Error|FAILED): [\w-]+\.[\w.:-]+\/\S+:[\w.+-]+: not found/u,
		title: 'Helm cannot find or download the chart',
		meaning,
		fix: 'Run helm repo update, then check the chart name or path, its version and access to the repository',
	},
	{
		code: 'not-a-chart',
		pattern:
			/Chart\.yaml file is missing|does not appear to be a (?:gzipped archive|valid chart)|chart\.metadata\S* (?:is required|.*is invalid)|library charts are not installable|invalid chart apiVersion|cannot load Chart\.yaml/u,
		title: 'The chart reference points to something that is not a valid chart',
		meaning: `A local folder takes precedence over a repository chart with the same name. ${meaning}`,
		fix: 'Run Helm from another directory, or check the path, Chart.yaml and .helmignore',
	},
	{
		code: 'values-unreadable',
		pattern:
			/(?:Error|FAILED): (?:open \S+\.ya?ml: |failed to parse \S+: .*(?:YAML|unmarshal))|failed parsing --set|cannot load values\.yaml|(?:Error|FAILED|failed): type mismatch on /u,
		title: 'Helm cannot read the values',
		meaning,
		fix: 'Check the path and syntax of the file; in --set, escape commas and dots with a backslash',
	},
	{
		code: 'chart-too-large',
		pattern: /is larger than the maximum (?:file )?size/u,
		title: 'The chart or one of its files is too large to load',
		meaning,
		fix: 'List large files and folders, such as .git, in .helmignore',
	},
	{
		code: 'plugin-missing',
		pattern:
			/unknown command "(?:diff|secrets|push|cm-push|s3|gcs|unittest|mapkubeapis)" for "helm|plugin: \{Name:.*not found|[sS]cheme "\w+" not supported|could not find protocol handler for: \w/u,
		title: 'A Helm plugin is not installed',
		meaning: `Helm 4 also takes a plugin, not a program, for --post-renderer. ${meaning}`,
		fix: 'Check helm plugin list for the user and Helm version that run the command',
	},
	{
		code: 'plugin-unverified',
		pattern: /plugin source does not support verification|plugin verification failed/u,
		title: 'Helm cannot verify the plugin',
		meaning: 'Helm 4 checks the signature of a plugin before it installs it.',
		fix: 'Install a signed archive with its .prov file and key, or pass --verify=false if you trust the source',
	},
	{
		code: 'command-line',
		pattern: /Error: unknown (?:shorthand )?flag/u,
		title: 'This Helm does not know a flag',
		meaning: 'The flag is misspelled, or belongs to another version of Helm. Nothing changed.',
		fix: 'Run helm version with the same binary, and compare the command with its --help',
	},
	{
		code: 'command-line',
		pattern:
			/"helm [a-z ]+" (?:requires|accepts) |unknown command \S+ for "helm|Error: (?:flag needs an argument|invalid argument .* flag)|must either provide a name or|expected at most two arguments|cannot set --(?:generate-name|name-template) and|system reserved label|secrets requires a dry-run|description must be \d+ characters|invalid label value: |unknown post-render strategy|could not convert revision|[rR]elease name is invalid|invalid release name/u,
		title: 'The Helm command line is wrong',
		meaning: 'Helm rejected its arguments, so nothing changed.',
		fix: 'Correct the command; in a pipeline, look for an empty or unquoted variable',
	},
	{
		code: 'storage-driver',
		pattern: /unknown driver \\?"|unable to instantiate SQL driver/u,
		title: 'Helm cannot open its release storage',
		meaning,
		fix: 'Check HELM_DRIVER and, for SQL, HELM_DRIVER_SQL_CONNECTION_STRING and access to the database',
	},
	{
		code: 'values-not-decrypted',
		pattern: /sops metadata not found|Failed to get the data key|MAC mismatch|Error while decrypting file/u,
		title: 'SOPS cannot decrypt a values file',
		meaning:
			'The file is not encrypted with SOPS (no metadata), was edited without it, or its key is not available. Helm did not run.',
		fix: 'Try sops --decrypt on the file; encrypt a plain file, or pass it as ordinary values',
	},
	...argoStepErrors,
	{
		code: 'helmfile-needs',
		pattern: /depend\(s\) on an undefined release|depends on \S+ which does not match the selectors/u,
		title: 'A helmfile release needs one that is not defined or not selected',
		meaning: 'helmfile stopped before it ran Helm, so nothing changed.',
		fix: 'Correct the entry in needs, written as [KUBECONTEXT/][NAMESPACE/]NAME, or select it with --include-needs',
	},
	{
		code: 'helmfile-invalid',
		pattern:
			/\bin \S+\.(?:ya?ml|gotmpl): (?:in \S+ )*(?:error during \S+ parsing|failed to (?:read|load|render)|failed executing release templates)|failed to render values files/u,
		title: 'helmfile cannot read or render its own files',
		meaning: 'The error is in the helmfile or one of its values templates, not in the chart. Helm did not run.',
		fix: 'Correct the expression or file at the end of the message, and check it with helmfile build',
	},
];

/** Recognizes a failure that precedes the Helm operation. It says nothing about the release, so it has no runbook rule. */
export const findChartError = (line: string): ErrorCause | null =>
	chartErrors.find(({pattern}) => pattern.test(line)) ?? null;
