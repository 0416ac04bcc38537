import {getApiGroup} from '../../kubernetes/resource-name.ts';
import {isResourceList, readResourceHeader} from '../../manifest/document.ts';
import {editManifest} from '../../manifest/edit.ts';
import {
	isKeptOnUninstall,
	keepPolicyAnnotation,
	resolveManifestObjects,
	type ManifestObject,
} from '../../manifest/objects.ts';
import {splitManifest} from '../../manifest/split.ts';
import {getTargetNamespace, isMisplacedRecord} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {Revision} from '../../release/history/types.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {isMapping, type JsonValue, type Mapping} from '../../shared/json.ts';
import {getForeignOwnedResources} from '../../triage/queries.ts';
import {createRepairSuggestion, formatRepairRecordLabel, isDecodedRevision} from '../../triage/repairs.ts';
import type {Facts} from '../../triage/types.ts';
import {replaceValue} from '../../values/paths.ts';
import {type Blocker, createBlocker} from '../plan/blocker.ts';
import {buildRecordPatch, createWriteStep} from '../plan/writes.ts';
import {createBlockedRepair, type Fix, type RepairFacts, blockRepair} from './types.ts';

const listRevisionResources = (facts: Facts, {record}: Revision): readonly ManifestObject[] =>
	resolveManifestObjects(
		splitManifest(record.decoded?.release?.manifest ?? ''),
		getTargetNamespace(facts.release) ?? record.object.namespace ?? '',
		null,
	);

/** Accepts the full address or a shorter form such as `KIND/NAME`. */
const matchesResourceName = ({address, apiVersion, kind, namespace, name}: ManifestObject, text: string): boolean =>
	[
		address,
		`${kind}/${name}`,
		`${kind}.${getApiGroup(apiVersion)}/${name}`,
		...(namespace === null ? [] : [`${kind}/${namespace}/${name}`]),
	].includes(text);

const isSameResource = (value: Mapping, {apiVersion, kind, name, document}: ManifestObject): boolean => {
	const head = readResourceHeader(value);
	return (
		head.name === name &&
		(head.kind ?? kind) === kind &&
		(head.apiVersion ?? apiVersion) === apiVersion &&
		head.namespace === document.namespace
	);
};

const addKeepPolicy = (value: JsonValue, targets: readonly ManifestObject[]): JsonValue => {
	if (!isMapping(value)) {
		return value;
	}

	if (isResourceList(value) && Array.isArray(value['items'])) {
		const items = value['items'] as readonly JsonValue[];
		const next = items.map(item => addKeepPolicy(item, targets));
		return next.every((item, index) => item === items[index]) ? value : {...value, items: next};
	}

	const path = ['metadata', 'annotations', keepPolicyAnnotation.key];
	return targets.some(object => isSameResource(value, object))
		? replaceValue(value, path, keepPolicyAnnotation.value)
		: value;
};

const selectResources = (
	resources: readonly ManifestObject[],
	names: readonly string[],
	last: Revision,
): {readonly objects: readonly ManifestObject[]; readonly blockers: readonly Blocker[]} => {
	const found = names.map(name => ({name, objects: resources.filter(object => matchesResourceName(object, name))}));
	return {
		objects: [...new Set(found.flatMap(({objects}) => objects))],
		blockers: found.flatMap(({name, objects}): readonly Blocker[] => {
			if (objects.length === 1) {
				return [];
			}

			return [
				createBlocker(
					'name-one',
					objects.length === 0
						? `Revision ${last.revision} does not contain ${name}. ` +
								'Use the form Deployment.apps/NAMESPACE/NAME.'
						: `${name} matches several resources: ${joinWithAnd(objects.map(({address}) => address))}.`,
					name,
				),
			];
		}),
	};
};

const planKeepPolicy = ({facts, choice}: RepairFacts, last: Revision) => {
	const {objects, blockers} = selectResources(listRevisionResources(facts, last), choice.objects, last);
	const unprotected = objects.filter(({document}) => !isKeptOnUninstall(document.annotations));
	const manifest = last.record.decoded?.release?.manifest ?? '';
	const edited = editManifest(manifest, value => ({keep: true, value: addKeepPolicy(value, unprotected)}));
	if (blockers.length > 0) {
		return createBlockedRepair(...blockers);
	}

	if (unprotected.length === 0) {
		const addresses = joinWithAnd(objects.map(({address}) => address));
		return blockRepair(
			'nothing-to-repair',
			`Revision ${last.revision} already has the keep policy on ${addresses}.`,
		);
	}

	if (!edited.ok) {
		return blockRepair(
			'not-repairable',
			`The resource at line ${edited.line} of the manifest uses a YAML anchor or other syntax that cannot be edited safely.`,
			last.record.object.name,
		);
	}

	const addressList = joinWithAnd(unprotected.map(({address}) => address));
	return {
		from: last.revision,
		writes: [
			createWriteStep(buildRecordPatch(last, [{path: 'manifest', from: manifest, to: edited.manifest}]), {
				title: `add the keep policy to ${addressList} in ${formatRepairRecordLabel(last)}`,
				effect: 'no Helm version deletes it when uninstalling this release; live resources do not change',
			}),
		],
		blockers: [],
		notes: [
			'Upgrades and rollbacks check only the live resource before deleting it. ' +
				'To protect it from those, annotate it with exactly helm.sh/resource-policy: keep.',
			'The next upgrade stores a new manifest. Add the annotation to the chart too, or remove the resource from the chart.',
		],
		check: `check that ${formatRepairRecordLabel(last)} has the keep policy on ${addressList}`,
	};
};

/**
 * Adds `helm.sh/resource-policy: keep` to the latest stored manifest, which is where an uninstall reads it (verified on
 * Helm 3.22.0 and 4.3.1).
 */
export const keepPolicyFix: Fix = {
	offers(facts) {
		const last = getLastRevision(facts.history);
		const ownedByOthers = getForeignOwnedResources(facts).filter(
			({revisions, keep: {stored}}) => !stored && last !== null && revisions.includes(last.revision ?? -1),
		);
		return ownedByOthers.length === 0
			? []
			: [
					createRepairSuggestion(facts, {
						fix: 'keep',
						title: `Keep ${joinWithAnd(ownedByOthers.map(({address}) => address))} on uninstall`,
						risk: 'medium',
						evidence: ownedByOthers.map(
							({address, owner}) =>
								`${address} now belongs to ` +
								`${owner.kind === 'other-release' ? `release ${owner.namespace}/${owner.name}` : 'another owner'}, ` +
								`but revision ${last?.revision} still lists it`,
						),
						effect:
							'Uninstalling this release, with any Helm version, leaves the resources that another ' +
							'release uses. No resources are applied.',
						needs: null,
						choice: {objects: ownedByOthers.map(({address}) => address)},
					}),
				];
	},
	plan(repair) {
		const last = getLastRevision(repair.history);
		if (last === null || !isDecodedRevision(last) || isMisplacedRecord(last)) {
			return blockRepair(
				'not-repairable',
				'This release has no valid record that Helm could use for an uninstall.',
			);
		}

		return repair.choice.objects.length === 0
			? blockRepair('name-one', 'Specify the resources to keep with --object ADDRESS.')
			: planKeepPolicy(repair, last);
	},
};
