/** Chooses the chart and the values of an upgrade, and previews the revision that they give. */
import {canSkipSchemaValidation} from '../../helm/command.ts';
import type {Release} from '../../helm/types.ts';
import {compact} from '../../shared/compact.ts';
import type {Mapping} from '../../shared/json.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {shiftChartClock} from '../../values/chart.ts';
import {loadChart} from '../../values/complete-chart.ts';
import {missingTemplatePattern} from '../../values/experiment.ts';
import type {ValuesFile} from '../../values/file.ts';
import {readStoredValues} from '../../values/paths.ts';
import type {Blocker} from '../plan/blocker.ts';
import {findStoredRelease, getOperation, type BaseApplyFacts} from '../preflight/apply-facts.ts';
import {planCrds} from './crds.ts';
import {findCompleteChart} from './find-chart.ts';
import {discardDraft, loadStoredChart, resolveValues} from './inputs.ts';
import {checkCanRender, checkStableRender} from './preflight.ts';
import {checkRecordSize} from './record-size.ts';
import {compareReleases, compareWithoutSalts, render, renderKeepingIntegers, verifyStoredChart} from './render.ts';
import {nameMistypedValues, reviewValues} from './review-values.ts';
import {describeSaltedHashes, hasSaltedHash, ignoreSalts} from './salted-hashes.ts';
import {blockSubchart, checkSubchartResources, checkSubchartValues, listMissingSubcharts} from './subcharts.ts';
import {
	noPreparation,
	type RenderContext,
	type SelectedChart,
	type UpgradePreview,
	type UpgradeRequest,
} from './types.ts';

const getLatestRelease = ({history}: BaseApplyFacts): Release | null =>
	findStoredRelease(history, history.helmView.last);

function suggestRenderFix({message}: AppError, facts: BaseApplyFacts, request: UpgradeRequest): string {
	if (message.includes('current release manifest')) {
		return `Run \`helm-triage repair ${facts.cluster.namespace}/${facts.release.name}\` to fix the stored manifest.`;
	}

	if (message.includes('ensure CRDs are installed')) {
		return request.applyCrds === true
			? 'Install the CRD of that kind first, or correct the apiVersion.'
			: 'If the chart has the CRD in crds/, add --apply-crds. Otherwise install it first, or correct the apiVersion.';
	}

	const keepsValues = request.resetValues !== true && Object.keys(getLatestRelease(facts)?.config ?? {}).length > 0;
	return compact([
		'Correct the values or the chart and plan again.',
		keepsValues &&
			typeof request.chart === 'string' &&
			`The values of revision ${facts.history.helmView.last} still apply: remove one with --unset KEY, or all with --reset-values.`,
		message.includes('specifications of the schema') &&
			'If the schema is wrong or cannot be loaded, add --skip-schema-validation.',
	]).join(' ');
}

const explainRenderError = (error: AppError, facts: BaseApplyFacts, request: UpgradeRequest): Result<never> => {
	const hint = suggestRenderFix(error, facts, request);
	return fail(
		error.code,
		`Cannot render ${facts.release.name}. ${error.message}`,
		error.hint ?? (error.code === 'usage' ? `Nothing was changed. ${hint}` : null),
	);
};

const createBlockedPreview = (stored: Release | null, blockers: readonly Blocker[]): Result<UpgradePreview> =>
	ok({
		inputs: {chart: {}, values: readStoredValues(stored)},
		release: null,
		flags: [],
		blockers,
		warnings: [],
		ignored: [],
		repeated: [],
		changes: [],
		crds: noPreparation,
	});

/** Renders the new revision twice, and a stored chart also with its stored values. The renders run concurrently. */
const renderPreview = async (
	context: RenderContext,
	request: UpgradeRequest,
	chart: SelectedChart,
	values: Mapping,
): Promise<Result<UpgradePreview>> => {
	const {session, facts} = context;
	const {files, origin, stubs = []} = chart;
	const inputs = {chart: files, values};
	const stored = getLatestRelease(facts);
	const isUpgrade = getOperation(facts) === 'upgrade';
	const flags = compact([
		isUpgrade && '--reset-values',
		!isUpgrade && stored !== null && '--replace',
		request.skipSchemaValidation === true && '--skip-schema-validation',
	]);
	const shifted = {...inputs, chart: shiftChartClock(inputs.chart)};
	const [first, second, mismatches] = await Promise.all([
		renderKeepingIntegers(context, inputs, flags, request),
		renderKeepingIntegers(context, shifted, flags, request),
		origin === 'record' ? verifyStoredChart(context, stored!, files) : [],
	]);
	if (
		stubs.length > 0 &&
		(mismatches.length > 0 || (!first.ok && missingTemplatePattern.test(first.problem.message)))
	) {
		return createBlockedPreview(
			stored,
			stubs.map(subchart => blockSubchart(subchart, 'The chart does not render the same without its subcharts.')),
		);
	}

	if (!first.ok) {
		return explainRenderError(nameMistypedValues(first.problem, inputs, stored), facts, request);
	}

	// A chart may reject the shifted clock, for example when it checks an expiry date.
	const repeat = second.ok ? second : await render(context, inputs, first.value.flags);
	if (!repeat.ok) {
		return explainRenderError(repeat.problem, facts, request);
	}

	const {release} = first.value;
	if (
		typeof request.version === 'string' &&
		request.version.replace(/^v/u, '') !== release.chart.version?.replace(/^v/u, '')
	) {
		return fail(
			'usage',
			`--version is ${request.version}, but the chart has version ${release.chart.version}.`,
			'Correct --chart or --version.',
		);
	}

	if (request.edit === true) {
		discardDraft(session);
	}

	const repeated = await compareReleases(context, repeat.value.release, release);
	const unsalted = hasSaltedHash(repeated)
		? await compareWithoutSalts(context, [inputs, second.ok ? shifted : inputs], first.value.flags)
		: [];
	const unstable = ignoreSalts(repeated, unsalted);
	const review = await reviewValues(context, release, chart);
	const size = checkRecordSize(release, facts.history.release.driver);
	return ok({
		...first.value,
		crds: noPreparation,
		inputs,
		repeated,
		...review,
		warnings: [...size.warnings, ...review.warnings, ...describeSaltedHashes(repeated, unstable)],
		blockers: [...mismatches, ...checkStableRender(unstable, !isUpgrade), ...size.blockers],
		changes: await compareReleases(context, stored, release),
	});
};

async function previewChart(
	context: RenderContext,
	request: UpgradeRequest,
	chart: SelectedChart,
	{values, warnings}: ValuesFile,
): Promise<Result<UpgradePreview>> {
	const crds = await planCrds(context, request, {chart: chart.files, values}, chart.stubs ?? []);
	if (!crds.ok || (crds.value.objects.length === 0 && crds.value.blockers.length > 0)) {
		return crds.ok ? createBlockedPreview(getLatestRelease(context.facts), crds.value.blockers) : crds;
	}

	const preview = await renderPreview({...context, pendingKinds: crds.value.kinds}, request, chart, values);
	return preview.ok
		? ok({
				...preview.value,
				crds: crds.value,
				chartSource: chart.source,
				warnings: [...warnings, ...preview.value.warnings],
			})
		: preview;
}

/** Reading the values may open the editor, so it happens only once, and as late as possible. */
type ValuesReader = () => Promise<Result<ValuesFile>>;

function createValuesReader({session, facts, signal}: RenderContext, request: UpgradeRequest): ValuesReader {
	let resolved: Result<ValuesFile> | undefined;
	return async () => {
		resolved ??= await resolveValues(session, facts, request, signal);
		if (resolved.ok) {
			session.redactor.learnJson(resolved.value.values);
		}

		return resolved;
	};
}

async function previewStoredChart(
	context: RenderContext,
	request: UpgradeRequest,
	stored: Release,
	readValues: ValuesReader,
): Promise<Result<UpgradePreview>> {
	const stubs = listMissingSubcharts(stored, request);
	const losses =
		stubs.length === 0 ? [] : checkSubchartResources(stubs, await compareReleases(context, stored, null));
	if (losses.length > 0) {
		return createBlockedPreview(stored, losses);
	}

	const resolved = await readValues();
	if (!resolved.ok) {
		return resolved;
	}

	const {values} = resolved.value;
	const check = checkSubchartValues(stored, stubs, values);
	if (check.blockers.length > 0) {
		return createBlockedPreview(stored, check.blockers);
	}

	const warnings = [...resolved.value.warnings, ...check.warnings];
	const files = await loadStoredChart(context.session, stored, stubs, context.signal);
	return files.ok
		? previewChart(context, request, {files: files.value, origin: 'record', stubs}, {values, warnings})
		: files;
}

/** Uses the chart that the user names, or else the stored one. If that lacks subcharts, looks for a complete copy. */
export async function previewUpgrade(context: RenderContext, request: UpgradeRequest): Promise<Result<UpgradePreview>> {
	const {session, facts, signal} = context;
	const stored = getLatestRelease(facts);
	const blockers = checkCanRender(facts);
	if (blockers.length > 0) {
		return createBlockedPreview(stored, blockers);
	}

	if (request.skipSchemaValidation === true && !canSkipSchemaValidation(facts.helm)) {
		return fail(
			'helm-unsupported',
			'--skip-schema-validation needs Helm 3.16 or newer.',
			'Select another Helm with --helm PATH.',
		);
	}

	const readValues = createValuesReader(context, request);
	const previewWith = async (chart: SelectedChart): Promise<Result<UpgradePreview>> => {
		const values = await readValues();
		return values.ok ? previewChart(context, request, chart, values.value) : values;
	};

	const {chart: source = null, version = null, dependencyUpdate = false} = request;
	if (source !== null) {
		const files = await loadChart(session, {source, version, dependencyUpdate}, signal);
		return files.ok ? previewWith({files: files.value, origin: 'user', source}) : files;
	}

	const preview = await previewStoredChart(context, request, stored!, readValues);
	if (!preview.ok || preview.value.blockers.every(({code}) => code !== 'subchart-missing')) {
		return preview;
	}

	const {chart, warnings, canDownload} = await findCompleteChart(context, stored!, request);
	if (chart !== null) {
		return previewWith(chart);
	}

	const missing = preview.value.blockers.map((blocker): Blocker => ({
		...blocker,
		...(canDownload && {remedy: 'download-chart'}),
	}));
	return ok({...preview.value, blockers: missing, warnings});
}
