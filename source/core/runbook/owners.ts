import {readByHelm} from '../ledger/believed.ts';
import {describeText} from '../ledger/description.ts';
import type {History, Revision} from '../ledger/types.ts';
import {libraryManagers} from '../ledger/writers.ts';
import {splitManifest} from '../manifest/split.ts';
import {isApiObject, objectAt, textAt} from '../object/api-value.ts';
import {objectKeys, toolMarks, type Tool} from '../ownership/tool-marks.ts';
import type {Owner} from '../ownership/types.ts';
import type {JsonValue} from '../record/types.ts';

/** Label and annotation prefixes that appear on a release record only if the given tool added them. */
const onRecords: ReadonlyArray<readonly [string, Tool]> = [
	['helm.toolkit.fluxcd.io/', 'flux'],
	['argocd.argoproj.io/', 'argocd'],
	['app.terraform.io/', 'terraform'],
	['fleet.cattle.io/', 'fleet'],
	['catalog.cattle.io/', 'rancher'],
	['helm.cattle.io/', 'k3s'],
	['helmcharts.helm.cattle.io/', 'k3s'],
	['pulumi.com/', 'pulumi'],
	['crossplane.io/', 'crossplane'],
];

const where = ({revision, record}: Revision): string => revision === null ? record.object.name : `record ${revision}`;

const byWriter = (revision: Revision): readonly Owner[] => revision.record.object.writers.flatMap(({manager}) => {
	const name = Object.keys(libraryManagers).find(candidate => manager.startsWith(candidate));
	return name === undefined ? [] : [{tool: libraryManagers[name as keyof typeof libraryManagers], mark: `written by ${manager}`, where: where(revision)}];
});

const byMarks = (revision: Revision): readonly Owner[] => {
	const {labels, annotations} = revision.record.object;
	return [...Object.keys(labels), ...Object.keys(annotations)].flatMap(key => {
		const found = onRecords.find(([prefix]) => key.startsWith(prefix));
		return found === undefined ? [] : [{tool: found[1], mark: key, where: where(revision)}];
	});
};

const byText = (revision: Revision): readonly Owner[] => describeText(revision.description).kind === 'unlocked-by-flux' ? [{tool: 'flux', mark: 'unlock message in the description', where: where(revision)}] : [];

const property = (value: JsonValue | undefined, key: string): JsonValue | undefined => value !== null && typeof value === 'object' && !Array.isArray(value) && Object.hasOwn(value, key) ? (value as Readonly<Record<string, JsonValue>>)[key] : undefined;

/** Parses the whole body, which can be megabytes, so callers first check that the text contains a relevant key. */
const chartAnnotations = (json: string): JsonValue | undefined => {
	try {
		const chart = property(JSON.parse(json) as JsonValue, 'chart');
		return property(property(chart, 'metadata'), 'annotations');
	} catch {
		return undefined;
	}
};

/** Charts packaged with k3s and RKE2 have a bundle ID although Fleet does not manage them. */
const bundled = new Set(['k3s', 'rke2']);

/** The Rancher catalog and Fleet add chart annotations at install time. */
const byChart = (revision: Revision): readonly Owner[] => {
	const json = revision.record.decoded?.release?.json ?? '';
	const keys = ['fleet.cattle.io/bundle-id', 'catalog.cattle.io/ui-source-repo'].filter(key => json.includes(`"${key}"`));
	const annotations = keys.length === 0 ? undefined : chartAnnotations(json);
	return keys.flatMap(key => {
		const value = property(annotations, key);
		if (typeof value !== 'string' || value === '') {
			return [];
		}

		const tool: Tool = key.startsWith('catalog') ? 'rancher' : (bundled.has(value) ? 'k3s' : 'fleet');
		return [{tool, mark: `${key}=${value}`, where: `chart in ${where(revision)}`}];
	});
};

const byManifest = (revision: Revision): readonly Owner[] => {
	const manifest = revision.record.decoded?.release?.manifest ?? '';
	const marks = objectKeys.filter(([key]) => manifest.includes(key));
	if (marks.length === 0) {
		return [];
	}

	const documents = splitManifest(manifest);
	return marks.flatMap(([key, tool]) => {
		const document = documents.find(({labels, annotations}) => Object.hasOwn(labels, key) || Object.hasOwn(annotations, key));
		return document === undefined ? [] : [{tool, mark: key, where: `${document.kind ?? 'object'}/${document.name ?? '?'} in ${where(revision)}`}];
	});
};

const byLive = (object: JsonValue): readonly Owner[] => isApiObject(object)
	? toolMarks(object).map(({tool, mark}) => ({tool, mark, where: `live ${textAt(object, 'kind') ?? 'object'}/${textAt(objectAt(object, 'metadata'), 'name') ?? '?'}`}))
	: [];

/** Returns the revisions from the latest back to the previous successful one. Owners of older revisions are ignored. */
const recent = (history: History): readonly Revision[] => {
	const revisions = readByHelm(history);
	const completed = revisions.findIndex(({completed}, index) => index > 0 && completed === true);
	return revisions.slice(0, completed === -1 ? 2 : completed + 1);
};

/**
 * Finds the tools that manage the release besides the Helm CLI. Each is listed once, with the first marker found.
 *
 * Only tool-specific markers count, because a false positive would block every rollback. Argo CD writes no release
 * records, so it is detected only on resources. `live` is needed because metadata added at apply time is not in the
 * stored manifest. `declaredOwners` are owners already identified from their own custom resources.
 */
export const ownersOf = (history: History, live: readonly JsonValue[] = [], makers: readonly Owner[] = []): readonly Owner[] => {
	const revisions = recent(history);
	const [last] = revisions;
	const found = [
		...revisions.flatMap(revision => [...byMarks(revision), ...byWriter(revision), ...byText(revision)]),
		...(last === undefined ? [] : [...byChart(last), ...byManifest(last)]),
		...live.flatMap(object => byLive(object)),
		...makers,
	];
	return found.filter(({tool}, index) => found.findIndex(owner => owner.tool === tool) === index);
};
