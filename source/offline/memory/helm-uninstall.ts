import {readHelmOwnership} from '../../drift/desired.ts';
import {
	getUninstallPolicy,
	isKeptAtUninstall,
	resolveManifestObjects,
	type ManifestObject,
} from '../../manifest/objects.ts';
import {blocksHelmBuild, splitManifest} from '../../manifest/split.ts';
import {findUnservedResource, type DeployRequest, type HelmSimulation} from './helm-deploy.ts';
import {createReleaseRecords, getCustomLabels, runHooks, setReleaseFields, type ReleaseName} from './helm-records.ts';
import {deleteObject, formatServerTimestamp} from './objects.ts';

export type SimulatedUninstallRequest = ReleaseName &
	Pick<DeployRequest, 'hooks' | 'dryRun' | 'description' | 'wait'> & {readonly keepHistory: boolean};

/** Helm's output and the message that it prints after `Error: ` (null on success), or the signal that terminated it. */
type SimulatedUninstallResult =
	| {readonly lines: readonly string[]; readonly error: string | null}
	| {readonly signal: 'SIGINT'};

const uninstallDelaysMs = {before: 700, delete: 900};

const failUninstall = (error: string, lines: readonly string[] = []): SimulatedUninstallResult => ({lines, error});

/** Since 4.3, Helm checks ownership metadata and skips resources that do not belong to the release. */
const failsOwnershipCheck = (
	object: ManifestObject,
	{name, namespace}: SimulatedUninstallRequest,
	{live, major, minor}: HelmSimulation,
): boolean => {
	const value = live.get(object);
	const {managedBy, release, namespace: ownerNamespace} = readHelmOwnership(value);
	return (
		value !== null &&
		(major > 4 || (major === 4 && minor >= 3)) &&
		!(managedBy === 'Helm' && release === name && ownerNamespace === namespace)
	);
};

const hasNoResourcePolicy = ({document}: ManifestObject): boolean => getUninstallPolicy(document) === null;

type ResourceDeletionResult = {readonly lines: readonly string[]; readonly deleted: readonly ManifestObject[]};

/**
 * Deletes the manifest's resources, except those with a keep policy and, since Helm 4.3, those the release does not
 * own. Returns null if the manifest cannot be built.
 */
const deleteManifestResources = (
	manifest: string,
	request: SimulatedUninstallRequest,
	simulation: HelmSimulation,
): ResourceDeletionResult | null => {
	const {live, kinds, clock} = simulation;
	const documents = splitManifest(manifest);
	const objects = resolveManifestObjects(documents, request.namespace, kinds);
	const kept = objects.filter(object => isKeptAtUninstall(object.document));
	const candidates = objects.filter(object => hasNoResourcePolicy(object));
	const canBuild =
		documents.every(({errors}) => !errors.some(error => blocksHelmBuild(error))) &&
		findUnservedResource(candidates, kinds) === undefined;
	if (!canBuild) {
		return null;
	}

	const notOwned = candidates.filter(object => failsOwnershipCheck(object, request, simulation));
	const deleted = candidates.filter(object => live.get(object) !== null && !notOwned.includes(object));
	for (const object of deleted) {
		deleteObject(live, object, {time: formatServerTimestamp(clock.now())});
	}

	const listUnder = (heading: string, listed: readonly ManifestObject[]): readonly string[] =>
		listed.length === 0 ? [] : [heading, ...listed.map(({kind, name}) => `[${kind}] ${name}`), ''];
	const lines = [
		...listUnder('These resources were kept due to the resource policy:', kept),
		...listUnder(
			`${notOwned.length} resource(s) were not deleted because they are not owned by this release:`,
			notOwned,
		),
	];
	return {deleted, lines};
};

/**
 * Simulates `helm uninstall` with the same sequence of writes as Helm 3.22 or 4.3 (`pkg/action/uninstall.go`).
 * The latest record becomes `uninstalling` before anything is deleted, and keeps that status if the manifest cannot be
 * built or Helm is interrupted. Resources with finalizers remain Terminating, but Helm still deletes the records, even
 * if the wait times out (verified with 3.22.0 and 4.3.1).
 */
export const simulateUninstall = async (
	request: SimulatedUninstallRequest,
	simulation: HelmSimulation,
	signal: AbortSignal,
): Promise<SimulatedUninstallResult> => {
	const {records, live, clock, major} = simulation;
	const {name, keepHistory} = request;
	const release = createReleaseRecords(records, clock, request, major);
	const history = release.history();
	const last = history.at(-1);
	if (last === undefined) {
		return failUninstall(
			release.exist()
				? 'uninstall: Release not loaded: no release provided'
				: `uninstall: Release not loaded: ${name}: release: not found`,
		);
	}

	const successMessage = `release "${name}" uninstalled`;
	const {status} = last.release;
	if (request.dryRun) {
		return {lines: [successMessage], error: null};
	}

	const purge = (): void => {
		for (const record of release.history()) {
			release.remove(record);
		}
	};

	if (status === 'uninstalled') {
		if (keepHistory) {
			return failUninstall(`the release named "${name}" is already deleted`);
		}

		purge();
		return {lines: [successMessage], error: null};
	}

	const labels = getCustomLabels(last.object);
	let json = setReleaseFields(last.release.json, {
		'info.status': 'uninstalling',
		'info.deleted': new Date(clock.now()).toISOString(),
		'info.description': 'Deletion in progress (or silently failed)',
	});
	const save = (text: string): void => {
		json = text;
		release.update(json, labels);
	};

	const hookContext = {hooks: request.hooks ? last.release.hooks : [], clock, signal, save};
	await clock.sleep(uninstallDelaysMs.before, signal);
	json = await runHooks('pre-delete', json, hookContext);
	save(json);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const deletion = deleteManifestResources(last.release.manifest, request, simulation);
	if (deletion === null) {
		return failUninstall(`failed to delete release: ${name}`);
	}

	await clock.sleep(uninstallDelaysMs.delete, signal);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const timesOut = request.wait !== null && deletion.deleted.some(object => live.get(object) !== null);
	if (timesOut) {
		await clock.sleep(request.wait, signal);
	}

	json = await runHooks('post-delete', json, hookContext);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	if (keepHistory) {
		release.supersedeDeployed();
		save(
			setReleaseFields(json, {
				'info.status': 'uninstalled',
				'info.description': request.description ?? 'Uninstallation complete',
			}),
		);
	} else {
		purge();
	}

	return timesOut
		? failUninstall('uninstallation completed with 1 error(s): context deadline exceeded', deletion.lines)
		: {lines: [...deletion.lines, successMessage], error: null};
};
