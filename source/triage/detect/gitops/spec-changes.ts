/** Finds what Flux's last attempt changed, which object holds each change, and whether it is still there. */
import {isDeepStrictEqual} from 'node:util';
import {formatHelmRelease} from '../../../gitops/helm-release.ts';
import {formatFluxReference} from '../../../gitops/kustomization.ts';
import type {FluxFacts} from '../../../gitops/types.ts';
import type {Release} from '../../../helm/types.ts';
import {textAt} from '../../../kubernetes/fields.ts';
import {getRevisionsVisibleToHelm} from '../../../release/history/revisions.ts';
import type {History, Revision} from '../../../release/history/types.ts';
import {formatPathScalar, lookupField} from '../../../shared/field-path.ts';
import {formatCount, joinWithAnd} from '../../../shared/format.ts';
import {parseHelmYaml} from '../../../shared/go-yaml/read.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../../../shared/json.ts';
import {formatValuePath, listLeaves, parseValuePath, replaceValue, type ValuePath} from '../../../values/paths.ts';
import {createRedactedLookup} from '../../../redact/types.ts';
import {isRollback} from '../../revisions.ts';
import type {Change, Facts} from '../../types.ts';

export type SpecFacts = Pick<Facts, 'history' | 'redactor'>;

export type SpecChange = {
	/** A value path, or `the chart version`. */
	readonly subject: string;
	/** Redacted. Null on the side that lacks the value. */
	readonly before: string | null;
	readonly after: string | null;
	/** Example: `spec.values of HelmRelease shop/web`. */
	readonly holder: string;
	/** Whether Flux would deploy the change again. Null if that cannot be determined. */
	readonly remains: boolean | null;
};

type ValuesLayer = {
	readonly holder: string;
	readonly isSecret: boolean;
	/** Undefined if the object could not be read or parsed. */
	readonly values: JsonValue | undefined;
	readonly targetPath: ValuePath | null;
};

function parseLayer(text: string, targetPath: ValuePath | null): JsonValue | undefined {
	if (targetPath !== null) {
		return text === '' ? {} : replaceValue({}, targetPath, text.replace(/^(["'])(.*)\1$/su, '$2'));
	}

	const parsed = parseHelmYaml(text);
	return parsed.ok && (parsed.value === null || isMapping(parsed.value)) ? parsed.value : undefined;
}

/** Highest precedence first: entries with a `targetPath`, inline values, then other entries from the last one. */
function listValuesLayers({helmRelease, valuesFrom}: FluxFacts): readonly ValuesLayer[] {
	const layers = valuesFrom.toReversed().map((source): ValuesLayer => {
		const targetPath = parseValuePath(source.targetPath ?? '');
		return {
			holder: `key ${source.key} of ${formatFluxReference(source)}`,
			isSecret: source.kind === 'Secret',
			values: source.text === null ? undefined : parseLayer(source.text, targetPath),
			targetPath,
		};
	});
	const inline = {
		holder: `spec.values of ${formatHelmRelease(helmRelease)}`,
		isSecret: false,
		values: lookupField(helmRelease.live, ['spec', 'values'])?.value ?? {},
		targetPath: null,
	};
	return [...layers.filter(({targetPath}) => targetPath), inline, ...layers.filter(({targetPath}) => !targetPath)];
}

/** A `targetPath` value is kept as text, while Helm stores `3` as a number. */
const isSameValue = (a: JsonValue | undefined, b: JsonValue | undefined): boolean =>
	a === undefined || b === undefined ? a === b : isJsonEqual(a, b) || formatPathScalar(a) === formatPathScalar(b);

function compareValues({redactor}: SpecFacts, flux: FluxFacts, good: Release, bad: Release): readonly SpecChange[] {
	const layers = listValuesLayers(flux);
	const sides = [good, bad].map(({config}) => ({config, redact: createRedactedLookup(redactor, config, ['config'])}));
	const leaves = sides.flatMap(({config}) => listLeaves(config, false)).filter(({value}) => !isMapping(value));
	return [...new Map(leaves.map(({path}) => [formatValuePath(path), path]))].flatMap(([subject, path]) => {
		const read = (values: JsonValue): JsonValue | undefined => lookupField(values, path)?.value;
		if (isDeepStrictEqual(read(good.config), read(bad.config))) {
			return [];
		}

		const layer = layers.find(({values, targetPath}) =>
			values === undefined
				? targetPath === null || formatValuePath(targetPath) === subject
				: read(values) !== undefined,
		);
		const isUnread = layer !== undefined && layer.values === undefined;
		// A value that no object holds any more may have come from a Secret.
		const isSecret = layer === undefined || isUnread ? layers.some(item => item.isSecret) : layer.isSecret;
		const [before = null, after = null] = sides.map(({config, redact}) => {
			const value = read(config);
			if (value === undefined) {
				return null;
			}

			return isSecret ? redactor.fingerprint(formatPathScalar(value)) : formatPathScalar(redact(path, value));
		});
		const holder =
			layer === undefined || isUnread ? `the values of ${formatHelmRelease(flux.helmRelease)}` : layer.holder;
		const remains = isUnread ? null : isSameValue(read(layer?.values ?? {}), read(bad.config));
		return [{subject, before, after, holder, remains}];
	});
}

function compareCharts({helmRelease, source}: FluxFacts, good: Release, bad: Release): readonly SpecChange[] {
	const {live, namespace} = helmRelease;
	const kind = textAt(live, 'spec.chartRef.kind');
	const field = {OCIRepository: 'spec.ref.tag', HelmChart: 'spec.version'}[kind ?? ''] ?? 'spec.chart.spec.version';
	const owner =
		kind === null
			? formatHelmRelease(helmRelease)
			: `${kind} ${textAt(live, 'spec.chartRef.namespace') ?? namespace}/${textAt(live, 'spec.chartRef.name')}`;
	// A range can resolve to any version. Flux appends a digest or commit as build metadata.
	const [wanted, failed] = [textAt(kind === null ? live : source, field), bad.chart.version].map(
		version => /^v?(\d+\.\d+\.\d+(?:-[\w\-.]+)?)(?:\+\S+)?$/u.exec(version ?? '')?.[1],
	);
	const [before, after] = [good.chart.version, bad.chart.version];
	const remains = wanted === undefined ? null : wanted === failed;
	return before === after
		? []
		: [{subject: 'the chart version', before, after, holder: `${field} of ${owner}`, remains}];
}

/** The latest install or upgrade, and the revision that replaced it or else the last that worked before it. */
export function findLastAttempt(history: History): {
	readonly attempt: Revision | undefined;
	readonly baseline: Revision | undefined;
	readonly isRolledBack: boolean;
} {
	const revisions = getRevisionsVisibleToHelm(history);
	const index = revisions.findIndex(revision => !isRollback(revision));
	return {
		attempt: revisions[index],
		baseline: index > 0 ? revisions[0] : revisions.slice(1).find(({completed}) => completed === true),
		isRolledBack: index > 0,
	};
}

/** Compares the last attempt with revision `to`, or by default with its baseline. Blamed values come first. */
export function listSpecChanges(
	facts: SpecFacts,
	flux: FluxFacts,
	to: number | null = null,
	blamed: readonly Change[] = [],
): readonly SpecChange[] {
	const {attempt, baseline} = findLastAttempt(facts.history);
	const target = to === null ? baseline : facts.history.revisions.find(({revision}) => revision === to);
	const [good, bad] = [target, attempt].map(revision => revision?.record.decoded?.release);
	const changes = good && bad ? [...compareCharts(flux, good, bad), ...compareValues(facts, flux, good, bad)] : [];
	const rank = ({subject}: SpecChange): number =>
		blamed.toReversed().findLastIndex(({valuePath}) => valuePath === subject);
	return changes.toSorted((a, b) => rank(b) - rank(a));
}

function joinFirst(parts: readonly string[], limit: number): string {
	const rest = parts.length > limit ? [formatCount(parts.length - limit, 'more change')] : [];
	return joinWithAnd([...parts.slice(0, limit), ...rest]);
}

/** Example: `image.tag 1.0 → 2.0`. */
export const formatSpecChanges = (changes: readonly SpecChange[], limit = 3): string =>
	joinFirst(
		changes.map(({subject, before, after}) => `${subject} ${before ?? '(unset)'} → ${after ?? '(unset)'}`),
		limit,
	);

const maxListedEdits = 8;

/** A sentence that says how to undo the changes that Flux would deploy again. */
export function describeGitChange({helmRelease}: FluxFacts, changes: readonly SpecChange[]): string {
	if (changes.length === 0) {
		return `In Git, fix or revert the last change to ${formatHelmRelease(helmRelease)} or its chart.`;
	}

	const remaining = changes.filter(({remains}) => remains !== false);
	const edits = Array.from(
		Map.groupBy(remaining, ({holder}) => holder),
		([holder, group]) => {
			const steps = group.map(({subject, before, after}) =>
				before === null
					? `remove ${subject} (now ${after})`
					: `set ${subject} back to ${before} (now ${after ?? 'unset'})`,
			);
			return `${joinFirst(steps, maxListedEdits)} in ${holder}`;
		},
	);
	return edits.length === 0
		? `${formatHelmRelease(helmRelease)} no longer has the failed change.`
		: `In Git, ${edits.join('; ')}.`;
}

/** Warns if the next reconciliation can deploy a change that has failed or was rolled back. */
export function checkRedeployment(facts: SpecFacts, flux: FluxFacts): readonly string[] {
	const {attempt, isRolledBack} = findLastAttempt(facts.history);
	if (attempt === undefined || (!isRolledBack && attempt.completed !== false)) {
		return [];
	}

	const subject = `revision ${attempt.revision}, which ${isRolledBack ? 'was rolled back' : 'failed'}`;
	const changes = listSpecChanges(facts, flux);
	if (changes.length === 0) {
		return [`Flux may repeat ${subject}. No change to the values or chart version explains that revision.`];
	}

	const remaining = changes.filter(({remains}) => remains !== false);
	const verb = remaining.some(({remains}) => remains === true) ? 'still has' : 'may still have';
	const share = remaining.length < changes.length ? 'part of the change' : 'the change';
	return remaining.length === 0
		? []
		: [`The spec ${verb} ${share} of ${subject}: ${formatSpecChanges(remaining)}. Flux would deploy it again.`];
}
