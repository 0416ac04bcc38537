/** Draws the changes for a seed, and describes what it breaks. */
import {getDocumentGroupKind} from '../../source/diff/documents.ts';
import {compareValues} from '../../source/diff/values.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import {formatFieldPath, lookupField} from '../../source/shared/field-path.ts';
import {encodeSecret, type Application} from './applications.ts';
import {findMutatedRelease, isManual, type Delivery} from './delivery.ts';
import {drawHarmlessChanges} from './harmless.ts';
import {operators} from './operators.ts';
import {createRandom} from './random.ts';
import {applyEdits, type Edit, type Resource} from './resources.ts';

/** The known cause. */
export type Mutation = {
	readonly operator: string;
	readonly delivery: Delivery;
	readonly release: string;
	readonly kind: string;
	/** A renamed resource has two. */
	readonly names: readonly string[];
	/** The fields that differ, as helm-triage writes them. The path of a whole resource is empty. */
	readonly paths: readonly string[];
	/** The damaged line, if a harmless change is in the same file. */
	readonly line: number | null;
	readonly description: string;
};

export type Draw = {
	readonly mutation: Mutation;
	readonly edits: readonly Edit[];
	/** With the harmless changes only. */
	readonly routineManifest: readonly Resource[];
	/** With the harmless changes and the mutation. */
	readonly manifest: readonly Resource[];
};

function listChangedPaths(before: Resource, after: Resource | undefined): readonly string[] {
	if (after?.metadata.name !== before.metadata.name) {
		return [''];
	}

	const groupKind = getDocumentGroupKind(splitManifest(JSON.stringify(before))[0]!);
	return Array.from(compareValues(encodeSecret(before), encodeSecret(after), groupKind), ({path}) =>
		formatFieldPath(path),
	);
}

function describeEdit(resource: Resource, {path, line, value}: Edit): string {
	const field = lookupField(resource, path)!.value;
	const before = line === undefined ? field : (field as string).split('\n')[line];
	const transition = `${JSON.stringify(before).slice(0, 80)} → ${JSON.stringify(value) ?? 'removed'}`;
	return path.length === 0 ? 'removed' : `${formatFieldPath(path)} ${transition}`;
}

/** A live resource cannot be renamed, and a hook has already run. */
const isEditable = (manifest: readonly Resource[], {resource, path}: Edit): boolean =>
	path.join('.') !== 'metadata.name' &&
	lookupField(manifest[resource]!, ['metadata', 'annotations', 'helm.sh/hook']) === null;

/** Every operator is equally likely, and then every place where it applies. */
export function drawChanges(application: Application, delivery: Delivery, seed: string): Draw {
	const random = createRandom(seed);
	const release = findMutatedRelease(application, delivery)!;
	const manifest = application.releases[release]!;
	const isPossible = (edits: readonly Edit[]): boolean => !isManual(delivery) || isEditable(manifest, edits[0]!);
	const [operator, candidates] = random.pick(
		Object.entries(operators)
			.map(([name, list]) => [name, list(manifest, random).filter(edits => isPossible(edits))] as const)
			.filter(([, mutations]) => mutations.length > 0),
	);
	const edits = random.pick(candidates);
	const harmless = drawHarmlessChanges(manifest, edits, random);
	const {resource, path, line} = edits[0]!;
	const before = manifest[resource]!;
	const after = path.length === 0 ? undefined : applyEdits(manifest, edits)[resource];
	const sharesFile = harmless.some(edit => edit.resource === resource && edit.path.join('.') === path.join('.'));
	return {
		edits,
		routineManifest: applyEdits(manifest, harmless),
		// The mutation comes last, because a removal shifts the positions after it.
		manifest: applyEdits(manifest, [...harmless, ...edits]),
		mutation: {
			operator,
			delivery,
			release,
			kind: before.kind,
			names: [...new Set([before.metadata.name, (after ?? before).metadata.name])],
			paths: listChangedPaths(before, after),
			line: line !== undefined && sharesFile ? line + 1 : null,
			description: `${before.kind}/${before.metadata.name} ${edits.map(edit => describeEdit(before, edit)).join(', ')}`,
		},
	};
}
