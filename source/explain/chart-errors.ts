import type {ErrorCause} from './causes.ts';

const meaning = 'Helm stopped before it changed the release.';

/** The first match wins. */
const chartErrors: ReadonlyArray<ErrorCause & {readonly pattern: RegExp}> = [
	{
		code: 'chart-dependency-missing',
		pattern: /missing in charts\/ directory|Chart\.lock\) is out of sync|no repository definition for/v,
		title: 'The dependencies of the chart are missing or outdated',
		meaning,
		fix: 'Run helm dependency update in the chart directory',
	},
	{
		code: 'chart-access-denied',
		pattern: /(?:FetchReference|\.tgz|index\.yaml).*(?:credential not found|\b40[13]\b|[uU]nauthorized|denied)/v,
		title: 'The chart repository denied access',
		meaning,
		fix: 'Check the chart reference, and log in with helm registry login or helm repo add --username',
	},
	{
		code: 'chart-unavailable',
		pattern:
			/failed to download "|FAILED: failed to (?:download|fetch)|no cached repo found|chart "[^"]+" .*not found in|: (?:repo \S+|path "[^"]+") not found|not a valid chart repository|"FetchReference"/v,
		title: 'Helm cannot find or download the chart',
		meaning,
		fix: 'Run helm repo update, then check the chart name or path, its version and access to the repository',
	},
];

/** Finds a failure to get the chart. It says nothing about the release, so it belongs to no runbook rule. */
export const findChartError = (log: string): ErrorCause | null =>
	log
		.matchAll(/\bError: [^\n]{1,1000}/gv)
		.map(([line]) => chartErrors.find(({pattern}) => pattern.test(line)))
		.find(error => error !== undefined) ?? null;
