/** Applies a mutation to the live resource with kubectl. */
import {isDeepStrictEqual} from 'node:util';
import {lookupField} from '../../source/shared/field-path.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import type {Trial} from '../../test/cluster/harness/trial.ts';
import {checksumPath, renderManifest} from './applications.ts';
import type {Draw} from './mutation.ts';
import {setAt, type Resource} from './resources.ts';

type PatchOperation = {readonly op: 'remove' | 'replace'; readonly path: string; readonly value?: JsonValue};

const formatReference = ({kind, metadata}: Resource): string => `${kind}/${metadata.name}`;

const escapePointer = (key: string | number): string => String(key).replaceAll('~', '~0').replaceAll('/', '~1');

/** Returns the JSON patch of a mutation that keeps its resource. */
export function buildPatch({manifest, edits}: Draw, namespace: string): readonly PatchOperation[] {
	const mutated = renderManifest(manifest, namespace);
	return edits.map(edit => {
		const keys = edit.path[0] === 'stringData' ? edit.path.with(0, 'data') : edit.path;
		const path = keys.map(key => `/${escapePointer(key)}`).join('');
		return edit.value === undefined && edit.line === undefined
			? {op: 'remove', path}
			: {op: 'replace', path, value: lookupField(mutated[edit.resource]!, keys)!.value};
	});
}

/** A program reads its configuration when it starts, so whoever edits that restarts the workloads that use it. */
export function listRestarts({mutation, routineManifest, manifest}: Draw, namespace: string): readonly string[] {
	if (!['ConfigMap', 'Secret'].includes(mutation.kind)) {
		return [];
	}

	const getChecksum = (resource: Resource): JsonValue | undefined => lookupField(resource, checksumPath)?.value;
	const checksums = new Map(
		renderManifest(routineManifest, namespace).map(resource => [formatReference(resource), getChecksum(resource)]),
	);
	return renderManifest(manifest, namespace)
		.filter(resource => getChecksum(resource) !== checksums.get(formatReference(resource)))
		.map(resource => formatReference(resource));
}

const getTarget = ({routineManifest, edits}: Draw): string => formatReference(routineManifest[edits[0]!.resource]!);

const isDeletion = ({edits}: Draw): boolean => edits[0]!.path.length === 0;

const getPatchCommand = (draw: Draw, namespace: string): readonly string[] => [
	'patch',
	getTarget(draw),
	'--type=json',
	`--patch=${JSON.stringify(buildPatch(draw, namespace))}`,
	'--field-manager=kubectl-edit',
];

/** Ignores what controllers may write between two requests. */
function parseSettings(json: string): Resource {
	const resource = setAt(JSON.parse(json) as Resource, ['status'], null);
	return setAt(resource, ['metadata', 'resourceVersion'], null);
}

/** False if the API server rejects the edit, or undoes it by restoring a default. */
export async function isEditAccepted({kubectl, namespace}: Trial, draw: Draw): Promise<boolean> {
	if (isDeletion(draw)) {
		return true;
	}

	const [before, after] = await Promise.all([
		kubectl(['get', getTarget(draw), '--output=json']),
		kubectl([...getPatchCommand(draw, namespace), '--dry-run=server', '--output=json'], {mayFail: true}),
	]);
	return after.exitCode === 0 && !isDeepStrictEqual(parseSettings(before.stdout), parseSettings(after.stdout));
}

export async function editLiveResource({kubectl, namespace}: Trial, draw: Draw): Promise<void> {
	await kubectl(isDeletion(draw) ? ['delete', getTarget(draw), '--wait=false'] : getPatchCommand(draw, namespace));
	const restarts = listRestarts(draw, namespace);
	if (restarts.length > 0) {
		await kubectl(['rollout', 'restart', ...restarts]);
	}
}
