/**
 * Finds out what a change of values does by rendering the chart with and without it. `helm template` runs without the
 * cluster, so a stored chart gets no credentials and `lookup` finds nothing.
 */
import pLimit from 'p-limit';
import {hasControlCharacters} from '../helm/command.ts';
import type {ChartFiles, HelmRunner, Release} from '../helm/types.ts';
import type {Cluster} from '../kubernetes/types.ts';
import {readChartFiles} from '../release/record/chart-files.ts';
import {scanManifestKinds} from '../manifest/objects.ts';
import type {Redactor} from '../redact/types.ts';
import {isList, isMapping, type JsonValue, type Mapping} from '../shared/json.ts';
import {fail, ok, type Result, type AppError} from '../shared/result.ts';
import {prepareForTemplate, rebuildChart, shiftChartClock, stubSubcharts} from './chart.ts';
import {containsField, isChecksumField, joinManifests, listChangedFields, type RenderedChange} from './fields.ts';
import {formatValuePath, listLeaves, readStoredValues, type Assignment} from './paths.ts';
import {createSecretCheck, maskQuotedSecrets} from './secrets.ts';
import {readStoredChart} from './subcharts.ts';

export type RenderSession = {
	readonly helm: Pick<HelmRunner, 'template' | 'fetchChart' | 'findCharts'> | null;
	readonly cluster?: Pick<Cluster, 'discover' | 'version'> | null;
	readonly redactor: Redactor;
};

export type Outcome = {
	readonly fields: readonly RenderedChange[];
	/** Helm's error if the chart rejects the changed values. */
	readonly error: string | null;
	/** Whether an effect could lie in a field that differs in every render, or depend on the cluster. */
	readonly mayHideEffect: boolean;
};

type TrialOptions = {
	/** Also leaves out fields that any key changes, such as a copy or checksum of all values. */
	readonly ignoresCopies?: boolean;
	/** Validates the values against the chart's schema. */
	readonly validates?: boolean;
	/** The assignments that gave these values. A large integer is passed with --set, or Helm would print a float. */
	readonly assignments?: readonly Assignment[];
};

/** Fails with the reason why the chart cannot be rendered at all. */
export type Experiment = (values: Mapping, options?: TrialOptions) => Promise<Result<Outcome>>;

const renderTimeLimitMs = 15_000;
const maxConcurrentRenders = 3;

/** For when the cluster does not report its version. Helm's own default is as old as 1.20 in some builds, which current charts reject. */
const fallbackKubeVersion = '1.33.0';

/** One limit covers all renders of a check. */
export const limitRenderTime = (signal: AbortSignal): AbortSignal => {
	// `AbortSignal.any` holds its sources weakly, so an `AbortSignal.timeout` could be collected before it fires.
	const controller = new AbortController();
	setTimeout(() => {
		controller.abort();
	}, renderTimeLimitMs).unref();
	return AbortSignal.any([signal, controller.signal]);
};

/** What Go templates report when a comparison, a function or `printf "%d"` gets a float. */
export const floatErrorPattern = /incompatible types for comparison|got float64|%!\w\(float64=/u;

export const missingTemplatePattern = /no template "|template ".*" not defined/u;

/** Returns another value of the same type and, as far as possible, format. */
export function perturb(value: JsonValue): JsonValue {
	if (isList(value)) {
		return value.length === 0 ? ['x'] : value.map(item => perturb(item));
	}

	if (isMapping(value)) {
		const entries = Object.entries(value).map(([key, child]) => [key, perturb(child)] as const);
		return entries.length === 0 ? {x: 'x'} : Object.fromEntries(entries);
	}

	if (typeof value === 'string') {
		return /\d/u.test(value) ? value.replace(/\d(?=\D*$)/u, digit => String((Number(digit) % 9) + 1)) : `x${value}`;
	}

	return typeof value === 'number' ? value + 1 : value === null ? 'x' : !value;
}

/** A resource with a random name is added and removed in every render. */
const isSameUnstableField = (unstable: RenderedChange, field: RenderedChange): boolean =>
	containsField(unstable, field) ||
	([unstable, field].every(({difference}) => difference.state === 'added') &&
		unstable.kind === field.kind &&
		unstable.difference.source === field.difference.source);

type Render = (
	values: Mapping,
	variant: 'plain' | 'later' | 'validated',
	integers?: readonly string[],
) => Promise<Result<string>>;

const readTemplates = (release: Release): string =>
	readChartFiles(release, name => name.startsWith('templates/'))
		.map(({text}) => text)
		.join('\n');

/** Declares the cluster's version, and the served kinds that the templates mention. Without discovery, those in the manifest are known. */
async function listCapabilityFlags(
	cluster: RenderSession['cluster'],
	release: Release,
	signal: AbortSignal,
): Promise<readonly string[]> {
	const templates = readTemplates(release);
	const discovery = templates.includes('.APIVersions') ? await cluster?.discover(signal) : undefined;
	const version = await cluster?.version?.(signal);
	const kubeVersion = (version?.ok === true ? version.value : null) ?? fallbackKubeVersion;
	const mentioned =
		discovery?.ok === true ? discovery.value.kinds.filter(({apiVersion}) => templates.includes(apiVersion)) : [];
	const names = [...scanManifestKinds(joinManifests(release)), ...mentioned].flatMap(({apiVersion, kind}) => [
		apiVersion,
		`${apiVersion}/${kind}`,
	]);
	return [`--kube-version=${kubeVersion}`, ...new Set(names.map(name => `--api-versions=${name}`))];
}

/** Go prints a float of this size as `1e+06`. */
const minExponentInteger = 1_000_000;

/** Only --set gives Helm integers. */
const listIntegerFlags = (assignments: readonly Assignment[]): readonly string[] =>
	assignments
		.filter(({value}) => Number.isSafeInteger(value))
		.map(({path, value}) => `--set=${formatValuePath(path)}=${Number(value)}`)
		.filter(flag => !hasControlCharacters(flag));

function createRenderer(
	{helm, cluster, redactor}: RenderSession,
	release: Release,
	signal: AbortSignal,
	complete?: ChartFiles,
): Render {
	const limit = pLimit(maxConcurrentRenders);
	const files = complete ?? {...rebuildChart(release), ...stubSubcharts(readStoredChart(release).subcharts)};
	const capabilities = listCapabilityFlags(cluster, release, signal);
	return async (values, variant, integers = []) => {
		const chart = prepareForTemplate(variant === 'later' ? shiftChartClock(files) : files, variant === 'validated');
		const run = async (flags: readonly string[]): Promise<Result<string>> =>
			limit(async () =>
				signal.aborted
					? fail('interrupted', 'Interrupted.')
					: helm!.template!(
							{
								chart,
								values,
								release: release.name ?? '',
								namespace: release.namespace ?? 'default',
								flags: [...(await capabilities), ...flags],
							},
							signal,
						),
			);
		const rendered = await run(integers);
		if (rendered.ok || !floatErrorPattern.test(rendered.problem.message)) {
			return rendered;
		}

		const isSecret = createSecretCheck(redactor, values, release.config);
		return run(
			listIntegerFlags(
				listLeaves(values, true).filter(({path, value}) => typeof value === 'number' && !isSecret(path)),
			),
		);
	};
}

/** Disregards what differs in every render, such as a password that the chart would look up in the cluster. */
export async function rendersStoredManifest(
	session: RenderSession,
	release: Release,
	chart: ChartFiles,
	signal: AbortSignal,
): Promise<boolean> {
	const render = createRenderer(session, release, signal, chart);
	const values = readStoredValues(release);
	const [first, second] = await Promise.all([render(values, 'plain'), render(values, 'later')]);
	if (!first.ok || !second.ok) {
		return false;
	}

	const unstable = listChangedFields(first.value, second.value, release.namespace);
	return listChangedFields(first.value, joinManifests(release), release.namespace).every(
		field => isChecksumField(field) || unstable.some(other => isSameUnstableField(other, field)),
	);
}

/** A record never changes, so the UI does not render again when it refreshes. */
const outcomes = new WeakMap<Release, Map<string, Result<Outcome>>>();

/** Renders nothing until it is called. `chart` defaults to the stored one, with empty subcharts. */
export function createExperiment(
	session: RenderSession,
	release: Release,
	signal: AbortSignal,
	chart?: ChartFiles,
): Experiment {
	const stored = readStoredValues(release);
	const renders = new Map<string, Promise<Result<string>>>();
	let renderer: Render | undefined;
	const renderOnce: Render = async (values, variant) => {
		const key = JSON.stringify([values, variant]);
		renderer ??= createRenderer(session, release, signal, chart);
		const rendered = renders.get(key) ?? renderer(values, variant);
		renders.set(key, rendered);
		return rendered;
	};

	const describeError = ({message, helmError = message}: AppError, values: Mapping): string =>
		maskQuotedSecrets(helmError, session.redactor, values, stored)
			.replaceAll(/\s*Use --debug.*/gu, '')
			.replaceAll(/\s+/gu, ' ');

	const run: Experiment = async (values, {ignoresCopies = false, validates = false, assignments = []} = {}) => {
		const baseline = await renderOnce(stored, 'plain');
		if (!baseline.ok) {
			const {code, message} = baseline.problem;
			const needsLibrary = missingTemplatePattern.test(message);
			return fail(
				code,
				needsLibrary
					? 'the chart needs templates from a subchart, which Helm does not store'
					: describeError(baseline.problem, stored),
			);
		}

		const integers = listIntegerFlags(
			assignments.filter(({value}) => Math.abs(Number(value)) >= minExponentInteger),
		);
		const changed = await renderer!(values, validates ? 'validated' : 'plain', integers);
		if (!changed.ok) {
			return changed.problem.code === 'usage'
				? ok({fields: [], error: describeError(changed.problem, values), mayHideEffect: false})
				: changed;
		}

		const fields = listChangedFields(baseline.value, changed.value, release.namespace);
		const control =
			fields.length === 0
				? baseline
				: await renderOnce(ignoresCopies ? {...stored, helmTriageControl: 'x'} : stored, 'later');
		const unstable = control.ok ? listChangedFields(baseline.value, control.value, release.namespace) : [];
		return ok({
			fields: fields.filter(field => !unstable.some(other => isSameUnstableField(other, field))),
			error: null,
			mayHideEffect:
				unstable.length > 0 ||
				(fields.length === 0 && /\blookup "|\.Release\.Is/u.test(readTemplates(release))),
		});
	};

	const cache = outcomes.get(release) ?? new Map<string, Result<Outcome>>();
	outcomes.set(release, cache);
	return async (values, options) => {
		if (session.helm?.template === undefined) {
			return fail('helm-missing', 'charts are not rendered for files or the demo');
		}

		const key = JSON.stringify([values, options, chart === undefined]);
		const outcome = cache.get(key) ?? (await run(values, options));
		if (signal.aborted && !cache.has(key)) {
			return fail('interrupted', `the renders took more than ${renderTimeLimitMs / 1000} seconds`);
		}

		cache.set(key, outcome);
		return outcome;
	};
}
