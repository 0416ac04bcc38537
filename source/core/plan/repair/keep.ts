import {lastRevision} from '../../ledger/believed.ts';
import {isElsewhere} from '../../ledger/elsewhere.ts';
import type {Revision} from '../../ledger/types.ts';
import {joinAnd} from '../../ledger/words.ts';
import {addressOf, groupOf} from '../../manifest/address.ts';
import {editManifest} from '../../manifest/edit/edit-manifest.ts';
import {headOf} from '../../manifest/head.ts';
import {isList} from '../../manifest/list-items.ts';
import {manifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {splitManifest} from '../../manifest/split.ts';
import {isKeptStored, keepPolicy} from '../../object/resource-policy.ts';
import {isMapping, type Mapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {takenOf} from '../../runbook/taken.ts';
import type {Facts} from '../../runbook/types.ts';
import type {Stop} from '../stops/stop.ts';
import {recordPatch} from '../writes/record-patch.ts';
import {writeStep} from '../writes/write-step.ts';
import {isRead} from './find-record.ts';
import {offerOf} from './offer.ts';
import type {Fix, RepairFacts} from './types.ts';
import {recordWords, stop, unplanned} from './words.ts';

const objectsOf = (facts: Facts, {record}: Revision): readonly ManifestObject[] => manifestObjects(splitManifest(record.decoded?.release?.manifest ?? ''), facts.release.namespace ?? record.object.namespace ?? '', null);

/** Accepts the full address or a shorter form such as `KIND/NAME`. */
const isNamed = ({address, apiVersion, kind, namespace, name}: ManifestObject, text: string): boolean => [
	address,
	`${kind}/${name}`,
	`${kind}.${groupOf(apiVersion)}/${name}`,
	...namespace === null ? [] : [`${kind}/${namespace}/${name}`],
].includes(text);

const isThis = (value: Mapping, {apiVersion, kind, name, document}: ManifestObject): boolean => {
	const head = headOf(value);
	return head.name === name && (head.kind ?? kind) === kind && (head.apiVersion ?? apiVersion) === apiVersion && head.namespace === document.namespace;
};

const kept = (value: Mapping): Mapping => {
	const metadata = isMapping(value['metadata']) ? value['metadata'] : {};
	const annotations = isMapping(metadata['annotations']) ? metadata['annotations'] : {};
	return {...value, metadata: {...metadata, annotations: {...annotations, [keepPolicy.key]: keepPolicy.value}}};
};

const keepIn = (value: JsonValue, wanted: readonly ManifestObject[]): JsonValue => {
	if (!isMapping(value)) {
		return value;
	}

	if (isList(value) && Array.isArray(value['items'])) {
		const items = value['items'] as readonly JsonValue[];
		const next = items.map(item => keepIn(item, wanted));
		return next.every((item, index) => item === items[index]) ? value : {...value, items: next};
	}

	return wanted.some(object => isThis(value, object)) ? kept(value) : value;
};

type Chosen = {readonly objects: readonly ManifestObject[]; readonly stops: readonly Stop[]};

const chosenIn = (all: readonly ManifestObject[], names: readonly string[], last: Revision): Chosen => {
	const found = names.map(name => ({name, objects: all.filter(object => isNamed(object, name))}));
	return {
		objects: [...new Set(found.flatMap(({objects}) => objects))],
		stops: found.flatMap(({name, objects}): readonly Stop[] => {
			if (objects.length === 1) {
				return [];
			}

			return [stop('name-one', objects.length === 0
				? `Revision ${last.revision} does not contain ${name}. Use the form ${addressOf({apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'NAMESPACE', name: 'NAME'})}.`
				: `${name} matches several resources: ${joinAnd(objects.map(({address}) => address))}.`, name)];
		}),
	};
};

const isKept = ({document}: ManifestObject): boolean => isKeptStored(document.annotations);

const planKeep = ({facts, choice}: RepairFacts, last: Revision) => {
	const {objects, stops} = chosenIn(objectsOf(facts, last), choice.objects, last);
	const open = objects.filter(object => !isKept(object));
	const manifest = last.record.decoded?.release?.manifest ?? '';
	const edited = editManifest(manifest, value => ({keep: true, value: keepIn(value, open)}));
	if (stops.length > 0 || open.length === 0) {
		return unplanned(...stops, ...stops.length > 0 ? [] : [stop('nothing-to-repair', `Revision ${last.revision} already has the keep policy on ${joinAnd(objects.map(({address}) => address))}.`)]);
	}

	if (!edited.ok) {
		return unplanned(stop('not-repairable', `The resource at line ${edited.line} of the manifest uses a YAML anchor or other syntax that cannot be edited safely.`, last.record.object.name));
	}

	const named = joinAnd(open.map(({address}) => address));
	return {
		from: last.revision,
		writes: [writeStep(
			recordPatch(last, [{path: 'manifest', from: manifest, to: edited.manifest}]),
			{title: `add the keep policy to ${named} in ${recordWords(last)}`, effect: 'no Helm version deletes it when uninstalling this release; live resources do not change'},
		)],
		stops: [],
		notes: [
			'Upgrades and rollbacks check only the live resource before deleting it. To protect it from those, annotate it with exactly helm.sh/resource-policy: keep.',
			'The next upgrade stores a new manifest. Add the annotation to the chart too, or remove the resource from the chart.',
		],
		check: `check that ${recordWords(last)} has the keep policy on ${named}`,
	};
};

/**
 * Adds `helm.sh/resource-policy: keep` to the latest stored manifest, which is where an uninstall reads it (verified on
 * Helm 3.22.0 and 4.3.1).
 */
export const keep: Fix = {
	code: 'keep',
	offers(facts) {
		const last = lastRevision(facts.history);
		const taken = takenOf(facts).filter(({revisions, keep: {stored}}) => !stored && last !== null && revisions.includes(last.revision ?? -1));
		return taken.length === 0
			? []
			: [offerOf(facts, {
				fix: 'keep',
				title: `Keep ${joinAnd(taken.map(({address}) => address))} on uninstall`,
				risk: 'medium',
				evidence: taken.map(({address, owner}) => `${address} now belongs to ${owner.kind === 'other-release' ? `release ${owner.namespace}/${owner.name}` : 'another owner'}, but revision ${last?.revision} still lists it`),
				effect: 'Uninstalling this release, with any Helm version, leaves the resources that another release uses. No resources are applied.',
				needs: null,
				more: taken.map(({address}) => `--object=${address}`),
			})];
	},
	plan(repair) {
		const last = lastRevision(repair.history);
		if (last === null || !isRead(last) || isElsewhere(last)) {
			return unplanned(stop('not-repairable', 'This release has no valid record that Helm could use for an uninstall.'));
		}

		return repair.choice.objects.length === 0 ? unplanned(stop('name-one', 'Specify the resources to keep with --object ADDRESS.')) : planKeep(repair, last);
	},
};
