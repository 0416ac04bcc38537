import {
	compareDocuments,
	pairDocuments,
	resolveDocumentAddresses,
	type AddressedDocument,
} from '../../diff/documents.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {findStoredRelease, findStoredRevision, getOperation, type BaseRollbackFacts} from '../rollback/facts.ts';
import type {Blocker} from '../preflight/blocker.ts';
import type {CachedSession} from '../../session/types.ts';
import type {ChartFiles, HelmInputs, Release} from '../../helm/types.ts';
import type {History} from '../../release/history/types.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {ObjectDiff} from '../../diff/types.ts';
import type {UpgradePreview, UpgradeRequest} from './types.ts';
import {checkCanRender, checkStableRender, checkStoredManifest, checkSubcharts} from './preflight.ts';
import {decodeBase64Text} from '../../redact/plain-values.ts';
import {discardDraft, resolveChart, resolveValues} from './inputs.ts';
import {createSecretCheck, maskQuotedSecrets} from '../../values/secrets.ts';
import {formatValuePath, listLeaves, readStoredValues, type Assignment} from '../../values/paths.ts';
import {getRollbackTarget} from '../../release/history/revisions.ts';
import {hasControlCharacters, isHelmAtLeast} from '../../helm/command.ts';
import {listKnownKinds} from '../../manifest/address.ts';
import {parseReleaseJson} from '../../release/record/decode-payload.ts';
import {pinChartRevision, shiftChartClock} from '../../values/chart.ts';
import {readHookDocuments} from '../../manifest/objects.ts';

type RenderContext = {readonly session: CachedSession; readonly facts: BaseRollbackFacts; readonly signal: AbortSignal};

type Rendered = {readonly release: Release; readonly flags: readonly string[]};

const render = async (
	{session, facts, signal}: RenderContext,
	inputs: HelmInputs,
	flags: readonly string[],
): Promise<Result<Rendered>> => {
	const {rendered, cluster, helm, history} = facts;
	// Helm stops at the first ownership conflict. The dry run skips that check, and the preflight lists all of them.
	const dryRunFlags = isHelmAtLeast(helm, 3, 17) ? ['--take-ownership'] : [];
	const json = await session.helm!.render!(
		{
			...inputs,
			operation: rendered!.operation,
			release: facts.release.name,
			namespace: cluster.namespace,
			flags: [...flags, ...dryRunFlags],
		},
		signal,
	);
	if (!json.ok) {
		const {code, message, hint} = json.problem;
		const previous = findStoredRelease(history, history.believed.last)?.config;
		return fail(code, maskQuotedSecrets(message, session.redactor, inputs.values, previous), hint);
	}

	const release = parseReleaseJson(json.value);
	if (release === null) {
		return fail(
			'helm-unsupported',
			"Helm's dry run did not print a release.",
			'Select another Helm with --helm PATH.',
		);
	}

	session.redactor.learnRelease(release);
	return ok({release, flags});
};

const joinManifests = (release: Release | null): string =>
	release === null ? '' : [release, ...release.hooks].map(({manifest}) => manifest).join('\n---\n');

const decodeEmbeddedBase64 = (text: string): string =>
	text.replaceAll(/[\d+\/A-Za-z]{7,}={0,2}/gv, token => `${token} ${decodeBase64Text(token) ?? ''}`);

const isInt64 = (value: JsonValue): value is number => Number.isInteger(value) && Math.abs(value as number) < 2 ** 63;

/** What Go templates report when a comparison, a function or `printf "%d"` gets a float. */
const floatErrorPattern = /incompatible types for comparison|got float64|%!\w\(float64=/v;

/** Go prints 1000000 as `1e+06` if it is a float. */
const containsAsFloat = (text: string, value: JsonValue): boolean => {
	if (!isInt64(value) || Math.abs(value) < 1e6) {
		return false;
	}

	const float = value.toExponential().replace(/\+(?=\d$)/v, '+0');
	return text.includes(float) || text.includes(btoa(float));
};

/**
 * Helm reads every number in a values file as a float, and only `--set` gives an integer. If that changes the output,
 * renders again with those numbers as arguments. Numbers that the stored manifest prints as floats stay floats.
 */
const renderKeepingIntegers = async (
	context: RenderContext,
	inputs: HelmInputs,
	flags: readonly string[],
): Promise<Result<Rendered>> => {
	const first = await render(context, inputs, flags);
	const {
		session: {redactor},
		facts: {history},
	} = context;
	const previous = findStoredRelease(history, history.believed.last);
	const stored = decodeEmbeddedBase64(joinManifests(previous));
	const manifests = first.ok ? joinManifests(first.value.release) : '';
	const output = decodeEmbeddedBase64(manifests);
	const isSecret = createSecretCheck(redactor, inputs.values, previous?.config ?? {});
	const canBeArgument = ({path}: Assignment): boolean =>
		!isSecret(path) && !hasControlCharacters(formatValuePath(path));
	const candidates = listLeaves(inputs.values, true).filter(
		({value}) => isInt64(value) && !containsAsFloat(stored, value),
	);
	const exponents = candidates.filter(({value}) => containsAsFloat(output, value));
	const secret = exponents.find(
		leaf => !canBeArgument(leaf) || !containsAsFloat(redactor.yaml(manifests), leaf.value),
	);
	if (secret !== undefined) {
		return fail(
			'usage',
			`Helm would write the number in ${formatValuePath(secret.path)} in exponent notation.`,
			'Pass it as a string, with --set-string or quoted in a values file.',
		);
	}

	const rejectsFloats =
		floatErrorPattern.test(first.ok ? output : first.problem.message) && !floatErrorPattern.test(stored);
	const integers = rejectsFloats ? candidates.filter(leaf => canBeArgument(leaf)) : exponents;
	return integers.length === 0
		? first
		: render(context, inputs, [
				...flags,
				...integers.map(({path, value}) => `--set=${formatValuePath(path)}=${Number(value)}`),
			]);
};

/** Test hooks are left out: an upgrade does not run them, and they often have random names. */
const compareReleases = async (
	{session, facts, signal}: RenderContext,
	before: Release | null,
	after: Release | null,
): Promise<readonly ObjectDiff[]> => {
	const discovery = await session.cluster!.discover(signal);
	const read = async (release: Release | null): Promise<readonly AddressedDocument[]> => {
		const manifest = await session.documents(release?.manifest ?? '', signal);
		const hooks = (release?.hooks ?? []).filter(({events}) => events.some(event => !event.startsWith('test')));
		return resolveDocumentAddresses(
			{
				manifest,
				hooks: await readHookDocuments(hooks, signal, session.documents),
				namespace: facts.cluster.namespace,
			},
			listKnownKinds(manifest, discovery.ok ? discovery.value.kinds : null),
		);
	};

	return pairDocuments(await read(before), await read(after)).map(pair => compareDocuments(pair));
};

/** A rollback copies the manifest of its target. */
const findRenderedRevision = (history: History, number: number): number => {
	const revision = findStoredRevision(history, number);
	const target = revision === null ? null : getRollbackTarget(revision);
	return target === null || target >= number ? number : findRenderedRevision(history, target);
};

/** Checks that the stored chart and values still produce the stored manifest. */
const verifyStoredChart = async (
	context: RenderContext,
	stored: Release,
	chart: ChartFiles,
): Promise<readonly Blocker[]> => {
	const {history} = context.facts;
	const revision = findRenderedRevision(history, history.believed.last!);
	const isInstall = revision === 1 || findStoredRevision(history, revision)?.description === 'Install complete';
	const inputs = {
		chart: pinChartRevision(chart, isInstall ? 1 : revision, isInstall),
		values: readStoredValues(stored),
	};
	const first = await renderKeepingIntegers(context, inputs, ['--reset-values']);
	if (!first.ok) {
		return [
			{
				code: 'chart-mismatch',
				message:
					'The stored chart cannot be verified, because it does not render with the stored values. ' +
					first.problem.message,
				object: null,
			},
		];
	}

	const differences = await compareReleases(context, stored, first.value.release);
	if (checkStoredManifest(differences, []).length === 0) {
		return [];
	}

	const second = await render(context, {...inputs, chart: shiftChartClock(inputs.chart)}, first.value.flags);
	return checkStoredManifest(
		differences,
		second.ok ? await compareReleases(context, second.value.release, first.value.release) : [],
	);
};

const explainRenderError = (error: AppError, facts: BaseRollbackFacts): Result<never> => {
	const hint = error.message.includes('current release manifest')
		? `Run \`helm-triage repair ${facts.cluster.namespace}/${facts.release.name}\` to fix the stored manifest.`
		: error.message.includes('ensure CRDs are installed')
			? 'A dry run needs every kind to be served. ' +
				'Apply the CRDs first (`helm show crds CHART`), or correct the apiVersion.'
			: 'Correct the values or the chart and plan again.';
	return fail(
		error.code,
		`Cannot render ${facts.release.name}. ${error.message}`,
		error.hint ?? (error.code === 'usage' ? `Nothing was changed. ${hint}` : null),
	);
};

/** Renders the new revision twice, and a stored chart also with its stored values. The renders run concurrently. */
export const previewUpgrade = async (
	context: RenderContext,
	request: UpgradeRequest,
): Promise<Result<UpgradePreview>> => {
	const {session, facts, signal} = context;
	const {history} = facts;
	const stored = findStoredRelease(history, history.believed.last);
	const usesStoredChart = stored !== null && (request.chart ?? null) === null;
	const flags = getOperation(facts) === 'upgrade' ? ['--reset-values'] : stored === null ? [] : ['--replace'];
	const blockers = [
		...checkCanRender(facts),
		...(usesStoredChart
			? checkSubcharts(stored, await compareReleases(context, stored, null), request.dependencyUpdate ?? false)
			: []),
	];
	if (blockers.length > 0) {
		return ok({
			inputs: {chart: {}, values: readStoredValues(stored)},
			release: null,
			flags,
			blockers,
			warnings: [],
			repeated: [],
			changes: [],
		});
	}

	const values = await resolveValues(session, facts, request, signal);
	if (!values.ok) {
		return values;
	}

	session.redactor.learnJson(values.value.values);
	const chart = await resolveChart(session, stored, request, signal);
	if (!chart.ok) {
		return chart;
	}

	const inputs = {chart: chart.value, values: values.value.values};
	const [first, second, mismatches] = await Promise.all([
		renderKeepingIntegers(context, inputs, flags),
		renderKeepingIntegers(context, {...inputs, chart: shiftChartClock(inputs.chart)}, flags),
		usesStoredChart ? verifyStoredChart(context, stored, inputs.chart) : [],
	]);
	if (!first.ok) {
		return explainRenderError(first.problem, facts);
	}

	// A chart may reject the shifted clock, for example when it checks an expiry date.
	const repeat = second.ok ? second : await render(context, inputs, first.value.flags);
	if (!repeat.ok) {
		return explainRenderError(repeat.problem, facts);
	}

	const {release} = first.value;
	if (
		typeof request.version === 'string' &&
		request.version.replace(/^v/v, '') !== release.chart.version?.replace(/^v/v, '')
	) {
		return fail(
			'usage',
			`--version is ${request.version}, but the chart has version ${release.chart.version}.`,
			'Correct --chart or --version.',
		);
	}

	discardDraft(session);
	const repeated = await compareReleases(context, repeat.value.release, release);
	return ok({
		...first.value,
		inputs,
		repeated,
		warnings: values.value.warnings,
		blockers: [...mismatches, ...checkStableRender(repeated, getOperation(facts) === 'install')],
		changes: await compareReleases(context, stored, release),
	});
};
