import {
	compareDocuments,
	pairDocuments,
	resolveDocumentAddresses,
	type AddressedDocument,
} from '../../diff/documents.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {parseAssignments} from '../../values/changes.ts';
import {findStoredRelease, findStoredRevision, getOperation, type BaseApplyFacts} from '../preflight/apply-facts.ts';
import type {Blocker} from '../plan/blocker.ts';
import type {ChartFiles, HelmInputs, Release} from '../../helm/types.ts';
import type {History} from '../../release/history/types.ts';
import type {ObjectDiff} from '../../diff/types.ts';
import {noPreparation, type RenderContext, type UpgradePreview, type UpgradeRequest} from './types.ts';
import {planCrds} from './crds.ts';
import {deferKinds, restoreDeferredKinds} from './defer-kinds.ts';
import {checkCanRender, checkStableRender, checkStoredManifest} from './preflight.ts';
import {decodeBase64Text} from '../../redact/plain-values.ts';
import {discardDraft, resolveChart, resolveValues} from './inputs.ts';
import {createSecretCheck, maskQuotedSecrets} from '../../values/secrets.ts';
import {
	formatValuePath,
	listLeaves,
	overlaps,
	readStoredValues,
	type Assignment,
	type ValuePath,
} from '../../values/paths.ts';
import {getRollbackTarget} from '../../release/history/revisions.ts';
import {hasControlCharacters, isHelmAtLeast} from '../../helm/command.ts';
import {listKnownKinds} from '../../manifest/address.ts';
import {parseReleaseJson} from '../../release/record/decode-payload.ts';
import {pinChartRevision, removeSalts, shiftChartClock} from '../../values/chart.ts';
import {readHookDocuments} from '../../manifest/objects.ts';
import {blockSubchart, checkSubchartResources, checkSubchartValues, listMissingSubcharts} from './subcharts.ts';
import {floatErrorPattern, missingTemplatePattern} from '../../values/experiment.ts';
import {joinManifests} from '../../values/fields.ts';
import {containsAsFloat, isInt64} from '../../values/mistakes.ts';
import type {Subchart} from '../../values/subcharts.ts';
import {nameMistypedValues, reviewValues} from './review-values.ts';
import {describeSaltedHashes, hasSaltedHash, ignoreSalts} from './salted-hashes.ts';

type Rendered = {readonly release: Release; readonly flags: readonly string[]};

const render = async (
	{session, facts, signal, pendingKinds = []}: RenderContext,
	inputs: HelmInputs,
	flags: readonly string[],
): Promise<Result<Rendered>> => {
	const {rendered, cluster, helm, history} = facts;
	// Helm stops at the first ownership conflict. The dry run skips that check, and the preflight lists all of them.
	const dryRunFlags = isHelmAtLeast(helm, 3, 17) ? ['--take-ownership'] : [];
	const json = await session.helm!.render!(
		{
			...inputs,
			chart: deferKinds(inputs.chart, pendingKinds),
			operation: rendered!.operation,
			release: facts.release.name,
			namespace: cluster.namespace,
			flags: [...flags, ...dryRunFlags],
		},
		signal,
	);
	if (!json.ok) {
		const {code, message, hint} = json.problem;
		const previous = findStoredRelease(history, history.helmView.last)?.config;
		return fail(code, maskQuotedSecrets(message, session.redactor, inputs.values, previous), hint);
	}

	const parsed = parseReleaseJson(json.value);
	if (parsed === null) {
		return fail(
			'helm-unsupported',
			"Helm's dry run did not print a release.",
			'Select another Helm with --helm PATH.',
		);
	}

	const release = restoreDeferredKinds(parsed);
	session.redactor.learnRelease(release);
	return ok({release, flags});
};

const decodeEmbeddedBase64 = (text: string): string =>
	text.replaceAll(/[\d+/A-Za-z]{7,}={0,2}/gu, token => `${token} ${decodeBase64Text(token) ?? ''}`);

/**
 * Helm reads every number in a values file as a float, and only `--set` gives an integer. If that changes the output,
 * renders again with those numbers as arguments. Numbers that the stored manifest prints as floats stay floats,
 * unless the user passed them with `--set`.
 */
const renderKeepingIntegers = async (
	context: RenderContext,
	inputs: HelmInputs,
	flags: readonly string[],
	{set = []}: Pick<UpgradeRequest, 'set'> = {},
): Promise<Result<Rendered>> => {
	const first = await render(context, inputs, flags);
	const assigned = parseAssignments({set});
	const isExplicit = (path: ValuePath): boolean =>
		assigned.ok && assigned.value.some(assignment => overlaps(assignment.path, path));
	const {redactor} = context.session;
	const {history} = context.facts;
	const previous = findStoredRelease(history, history.helmView.last);
	const stored = decodeEmbeddedBase64(joinManifests(previous));
	const manifests = first.ok ? joinManifests(first.value.release) : '';
	const output = decodeEmbeddedBase64(manifests);
	const isSecret = createSecretCheck(redactor, inputs.values, previous?.config ?? {});
	const canBeArgument = ({path}: Assignment): boolean =>
		!isSecret(path) && !hasControlCharacters(formatValuePath(path));
	const candidates = listLeaves(inputs.values, true).filter(
		({path, value}) => isInt64(value) && (isExplicit(path) || !containsAsFloat(stored, value)),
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
	const revision = findRenderedRevision(history, history.helmView.last!);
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

/** Returns nothing if the chart does not render without salts, so that every difference counts as unstable. */
const compareWithoutSalts = async (
	context: RenderContext,
	inputs: readonly [HelmInputs, HelmInputs],
	flags: readonly string[],
): Promise<readonly ObjectDiff[]> => {
	const [first, second] = await Promise.all([
		render(context, removeSalts(inputs[0]), flags),
		render(context, removeSalts(inputs[1]), flags),
	]);
	return first.ok && second.ok ? compareReleases(context, second.value.release, first.value.release) : [];
};

const explainRenderError = (error: AppError, facts: BaseApplyFacts, request: UpgradeRequest): Result<never> => {
	const hint = error.message.includes('current release manifest')
		? `Run \`helm-triage repair ${facts.cluster.namespace}/${facts.release.name}\` to fix the stored manifest.`
		: error.message.includes('ensure CRDs are installed')
			? (request.applyCrds === true
					? 'Install the CRD of that kind first'
					: 'If the chart has the CRD in crds/, add --apply-crds. Otherwise install it first') +
				', or correct the apiVersion.'
			: 'Correct the values or the chart and plan again.';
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
	inputs: HelmInputs,
	stubs: readonly Subchart[],
): Promise<Result<UpgradePreview>> => {
	const {session, facts} = context;
	const stored = findStoredRelease(facts.history, facts.history.helmView.last);
	const usesStoredChart = stored !== null && (request.chart ?? null) === null;
	const flags = getOperation(facts) === 'upgrade' ? ['--reset-values'] : stored === null ? [] : ['--replace'];
	const shifted = {...inputs, chart: shiftChartClock(inputs.chart)};
	const [first, second, mismatches] = await Promise.all([
		renderKeepingIntegers(context, inputs, flags, request),
		renderKeepingIntegers(context, shifted, flags, request),
		usesStoredChart ? verifyStoredChart(context, stored, inputs.chart) : [],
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
	const review = await reviewValues(context, release, usesStoredChart ? undefined : inputs.chart);
	return ok({
		...first.value,
		crds: noPreparation,
		inputs,
		repeated,
		...review,
		warnings: [...review.warnings, ...describeSaltedHashes(repeated, unstable)],
		blockers: [...mismatches, ...checkStableRender(unstable, getOperation(facts) === 'install')],
		changes: await compareReleases(context, stored, release),
	});
};

/** Resolves the values and the chart, and renders them unless something rules that out. */
export const previewUpgrade = async (
	context: RenderContext,
	request: UpgradeRequest,
): Promise<Result<UpgradePreview>> => {
	const {session, facts, signal} = context;
	const stored = findStoredRelease(facts.history, facts.history.helmView.last);
	const usesStoredChart = stored !== null && (request.chart ?? null) === null;
	const missing = usesStoredChart ? listMissingSubcharts(stored, request) : [];
	const blockers = [
		...checkCanRender(facts),
		...(missing.length === 0 ? [] : checkSubchartResources(missing, await compareReleases(context, stored, null))),
	];
	if (blockers.length > 0) {
		return createBlockedPreview(stored, blockers);
	}

	const resolved = await resolveValues(session, facts, request, signal);
	if (!resolved.ok) {
		return resolved;
	}

	const {values, warnings} = resolved.value;
	session.redactor.learnJson(values);
	const subcharts = usesStoredChart ? checkSubchartValues(stored, missing, values) : {blockers: [], warnings: []};
	if (subcharts.blockers.length > 0) {
		return createBlockedPreview(stored, subcharts.blockers);
	}

	const chart = await resolveChart(session, stored, request, signal);
	if (!chart.ok) {
		return chart;
	}

	const inputs = {chart: chart.value, values};
	const crds = await planCrds(context, request, inputs, missing);
	if (!crds.ok || (crds.value.objects.length === 0 && crds.value.blockers.length > 0)) {
		return crds.ok ? createBlockedPreview(stored, crds.value.blockers) : crds;
	}

	const preview = await renderPreview({...context, pendingKinds: crds.value.kinds}, request, inputs, missing);
	return preview.ok
		? ok({
				...preview.value,
				crds: crds.value,
				warnings: [...warnings, ...subcharts.warnings, ...preview.value.warnings],
			})
		: preview;
};
