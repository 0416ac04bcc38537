/** Applies the ignore rules of a HelmRelease's `spec.driftDetection`. */
import {parseFieldPattern} from '../config/ignore-rules.ts';
import {formatHelmRelease} from '../gitops/helm-release.ts';
import type {LiveHelmRelease} from '../gitops/types.ts';
import {getAnnotations, getLabels, getName, listAt, objectAt, textAt} from '../kubernetes/fields.ts';
import {getStringList} from '../kubernetes/object-fields.ts';
import {getApiGroup} from '../kubernetes/resource-name.ts';
import {parseLabelSelector} from '../kubernetes/selectors.ts';
import {isMapping, type ApiObject} from '../shared/json.ts';
import {findIgnoreRule} from './ignore.ts';
import type {Normalizer} from './normalizer.ts';

/** `enabled` corrects drift, `warn` only reports it. */
export const getDriftDetectionMode = ({live}: LiveHelmRelease): string =>
	textAt(live, 'spec.driftDetection.mode') ?? 'disabled';

/** A pattern that JavaScript rejects, or could backtrack on for long, matches nothing. The drift is then shown. */
function matchesPattern(pattern: string | null, text: string): boolean {
	try {
		return (
			pattern === null ||
			(!/\)[*+{]|(?:[*+][^*+]*){5}/u.test(pattern) && new RegExp(`^(?:${pattern})$`, 'u').test(text))
		);
	} catch {
		return false;
	}
}

function matchesTarget(target: ApiObject, object: ApiObject): boolean {
	const apiVersion = textAt(object, 'apiVersion') ?? '';
	const fields = {
		group: getApiGroup(apiVersion),
		version: apiVersion.split('/').at(-1)!,
		kind: textAt(object, 'kind') ?? '',
		name: getName(object),
		namespace: textAt(object, 'metadata.namespace') ?? '',
	};
	const selectors = {labelSelector: getLabels(object), annotationSelector: getAnnotations(object)};
	return (
		Object.entries(fields).every(([key, text]) => matchesPattern(textAt(target, key), text)) &&
		Object.entries(selectors).every(
			([key, labels]) => parseLabelSelector(textAt(target, key))?.({metadata: {labels}}) === true,
		)
	);
}

/** An empty pointer stands for the whole resource. */
function listIgnoredPointers({live}: LiveHelmRelease, object: ApiObject): readonly string[] {
	return [getLabels(object), getAnnotations(object)].some(
		entries => entries['helm.toolkit.fluxcd.io/driftDetection'] === 'disabled',
	)
		? ['']
		: listAt(live, 'spec.driftDetection.ignore')
				.filter(rule => matchesTarget(objectAt(rule, 'target'), object))
				.flatMap(rule => getStringList(rule, 'paths'));
}

/** A missing resource is always reported. */
export const createFluxNormalizer = (helmRelease: LiveHelmRelease): Normalizer => ({
	code: 'flux-ignored',
	kind: 'owner',
	reason(change, {desired, live}) {
		if (getDriftDetectionMode(helmRelease) === 'disabled' || change.path.length === 0 || !isMapping(desired)) {
			return null;
		}

		const paths = listIgnoredPointers(helmRelease, desired)
			.map(pointer => parseFieldPattern(pointer))
			.flatMap(parsed => (parsed.ok ? [parsed.value] : []));
		return findIgnoreRule([{paths}], change, {stored: desired, live}) === null
			? null
			: `ignored by the drift detection of ${formatHelmRelease(helmRelease)}`;
	},
});
