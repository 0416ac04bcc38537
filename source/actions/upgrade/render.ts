/** Renders a revision with Helm's server-side dry run, and compares renders. */
import {
	compareDocuments,
	pairDocuments,
	resolveDocumentAddresses,
	type AddressedDocument,
} from '../../diff/documents.ts';
import type {ObjectDiff} from '../../diff/types.ts';
import {canSkipSchemaValidation, hasControlCharacters, isHelmAtLeast} from '../../helm/command.ts';
import type {ChartFiles, HelmInputs, Release} from '../../helm/types.ts';
import {listKnownKinds} from '../../manifest/address.ts';
import {readHookDocuments} from '../../manifest/objects.ts';
import {decodeBase64Text} from '../../redact/plain-values.ts';
import {getRollbackTarget} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {parseReleaseJson} from '../../release/record/decode-payload.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {parseAssignments} from '../../values/changes.ts';
import {pinChartRevision, removeSalts, shiftChartClock} from '../../values/chart.ts';
import {floatErrorPattern} from '../../values/experiment.ts';
import {joinManifests} from '../../values/fields.ts';
import {containsAsFloat, isInt64} from '../../values/mistakes.ts';
import {
	formatValuePath,
	listLeaves,
	overlaps,
	readStoredValues,
	type Assignment,
	type ValuePath,
} from '../../values/paths.ts';
import {createSecretCheck, maskQuotedSecrets} from '../../values/secrets.ts';
import type {Blocker} from '../plan/blocker.ts';
import {findStoredRelease, findStoredRevision} from '../preflight/apply-facts.ts';
import {deferKinds, restoreDeferredKinds} from './defer-kinds.ts';
import {checkStoredManifest} from './preflight.ts';
import type {RenderContext, UpgradeRequest} from './types.ts';

type Rendered = {readonly release: Release; readonly flags: readonly string[]};

export const render = async (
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
export const renderKeepingIntegers = async (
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
export const compareReleases = async (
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
export const verifyStoredChart = async (
	context: RenderContext,
	stored: Release,
	chart: ChartFiles,
): Promise<readonly Blocker[]> => {
	const {history, helm} = context.facts;
	const revision = findRenderedRevision(history, history.helmView.last!);
	const isInstall = revision === 1 || findStoredRevision(history, revision)?.description === 'Install complete';
	const inputs = {
		chart: pinChartRevision(chart, isInstall ? 1 : revision, isInstall),
		values: readStoredValues(stored),
	};
	// The revision may have been deployed without validation.
	const schemaFlags = canSkipSchemaValidation(helm) ? ['--skip-schema-validation'] : [];
	const first = await renderKeepingIntegers(context, inputs, ['--reset-values', ...schemaFlags]);
	if (!first.ok) {
		return [
			{
				code: 'chart-mismatch',
				message:
					'The chart cannot be verified, because it does not render with the stored values. ' +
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
export const compareWithoutSalts = async (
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
