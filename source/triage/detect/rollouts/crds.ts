import type {ObjectDrift} from '../../../drift/types.ts';
import {getApiGroup} from '../../../kubernetes/resource-name.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatFieldPath, lookupField} from '../../../shared/field-path.ts';
import {isApiObject, type ApiObject} from '../../../shared/json.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {buildKubectlCommand, type OptionCommand, buildTriageCommand} from '../../options/options.ts';
import {canUpgradeFromRecord, offerCrdUpgrade} from '../../options/upgrade-options.ts';
import {listAt, objectAt, textAt} from '../../../kubernetes/fields.ts';
import {hasKind} from '../../prerequisites.ts';
import {listManifestResources} from '../../resources/lookup.ts';
import type {CrdPair} from '../../resources/types.ts';
import type {Facts, Option} from '../../types.ts';
import {
	buildChartFix,
	buildFix,
	buildInspection,
	buildPatchCommand,
	createCause,
	formatNames,
	formatResource,
	observe,
	suspect,
	type FieldUpdate,
} from '../../causes/cause.ts';

const getSchemas = (crd: ApiObject | null): ReadonlyMap<string, ApiObject> =>
	new Map(
		listAt(crd, 'spec.versions').map(version => [
			textAt(version, 'name') ?? '',
			objectAt(version, 'schema.openAPIV3Schema'),
		]),
	);

const keepsUnknownFields = (schema: ApiObject): boolean =>
	Object.keys(schema).length === 0 ||
	schema['x-kubernetes-preserve-unknown-fields'] === true ||
	schema['additionalProperties'] === true;

function getFieldSchema(schema: ApiObject, key: string): ApiObject | null {
	const properties = objectAt(schema, 'properties');
	const field = Object.hasOwn(properties, key) ? properties[key] : schema['additionalProperties'];
	return isApiObject(field) ? field : keepsUnknownFields(schema) ? {} : null;
}

/** Lists the fields of a value that the API server would prune, or reject as an unsupported enum value. */
function listUnsupportedFields(value: unknown, schema: ApiObject, path: FieldUpdate[0] = []): readonly FieldUpdate[] {
	if (Array.isArray(value)) {
		return value.flatMap((item, index) => listUnsupportedFields(item, objectAt(schema, 'items'), [...path, index]));
	}

	if (!isApiObject(value)) {
		return Array.isArray(schema['enum']) && !schema['enum'].includes(value) && typeof path.at(-1) === 'string'
			? [[path, value]]
			: [];
	}

	const isResource = path.length === 0 || schema['x-kubernetes-embedded-resource'] === true;
	return Object.entries(value)
		.filter(
			([key, child]) =>
				child !== null && !(isResource && ['apiVersion', 'kind', 'metadata', 'status'].includes(key)),
		)
		.flatMap(([key, child]): readonly FieldUpdate[] => {
			const field = getFieldSchema(schema, key);
			return field === null ? [[[...path, key], child]] : listUnsupportedFields(child, field, [...path, key]);
		});
}

function listAddedFields(schema: ApiObject, base: ApiObject, prefix = ''): readonly string[] {
	return [
		...Object.keys(objectAt(schema, 'properties')).flatMap(key => {
			const field = getFieldSchema(base, key);
			return field === null
				? [prefix + key]
				: listAddedFields(getFieldSchema(schema, key) ?? {}, field, `${prefix}${key}.`);
		}),
		...['items', 'additionalProperties'].flatMap(key =>
			isApiObject(schema[key]) ? listAddedFields(schema[key], objectAt(base, key), prefix) : [],
		),
		...(schema['x-kubernetes-preserve-unknown-fields'] === true && !keepsUnknownFields(base) ? [`${prefix}*`] : []),
	];
}

/** Lists the versions and fields that only the first CRD defines. */
function listAdditions(crd: ApiObject | null, base: ApiObject | null): readonly string[] {
	const baseSchemas = getSchemas(base);
	return [...getSchemas(crd)].flatMap(([version, schema]) =>
		baseSchemas.has(version) ? listAddedFields(schema, baseSchemas.get(version)!) : [`version ${version}`],
	);
}

const getDeferredCommand = ({needs}: OptionCommand): string | undefined =>
	needs.find(item => hasKind(item, 'run'))?.command;

function joinCommands(separator: string, commands: readonly OptionCommand[]): OptionCommand {
	const lines = commands.map(item => item.command ?? getDeferredCommand(item));
	const command = lines.join(separator);
	const needs = [...new Set(commands.flatMap(item => item.needs).filter(item => !hasKind(item, 'run')))];
	if (needs.length === 0) {
		return {command, needs};
	}

	return {command: null, needs: lines.includes(undefined) ? needs : [...needs, {kind: 'run', command}]};
}

type AffectedResource = {readonly resource: ObjectDrift; readonly fields: readonly FieldUpdate[]};

function buildApplyFix(facts: Facts, affected: readonly AffectedResource[]): Option {
	const last = getLastRevision(facts.history);
	const pipeTo = (verb: string): OptionCommand =>
		joinCommands(' | ', [
			buildTriageCommand(facts, {
				action: 'show',
				part: 'crds',
				revision: last?.revision ?? undefined,
				reveal: true,
			}),
			buildKubectlCommand(facts, [verb, '--server-side', '--force-conflicts', '--filename=-'], null),
		]);
	const removed = (facts.related?.crds ?? []).flatMap(({live, stored}) =>
		stored === null ? [] : listAdditions(live, stored),
	);
	if (removed.length > 0) {
		return buildInspection(
			"Show how the chart's CRDs differ from the installed ones",
			pipeTo('diff'),
			`Applying them removes ${formatNames(removed)}, also from existing resources. ` +
				'If nothing needs that data, run the command again with apply instead of diff.',
		);
	}

	if (last?.status === 'failed' && canUpgradeFromRecord(facts)) {
		return offerCrdUpgrade(facts);
	}

	// Helm 3 patches custom resources with the difference between two manifests, so it never resends a pruned field.
	const isDeployed = last?.status === 'deployed';
	const patches = (isDeployed ? affected : []).map(({resource, fields}) =>
		buildPatchCommand(facts, resource, fields),
	);
	const printable = patches.filter(({command}) => command !== null);
	return buildFix(
		`Apply the CRDs stored in revision ${last?.revision}`,
		joinCommands(' && ', [pipeTo('apply'), ...printable]),
		`Updates the CRDs for the whole cluster${printable.length > 0 ? ' and restores the dropped fields' : ''}.` +
			(isDeployed ? '' : ' Then run the upgrade again.') +
			(printable.length < patches.length ? ' Restore the remaining dropped fields with kubectl edit.' : ''),
		'Apply the earlier CRDs, which prunes the new fields.',
	);
}

const toCrdReference = ({name}: CrdPair) => ({kind: 'CustomResourceDefinition', namespace: null, name});

const checkAgainst = (crd: ApiObject | null, {apiVersion, document}: ObjectDrift): readonly FieldUpdate[] =>
	listUnsupportedFields(document?.value, getSchemas(crd).get(apiVersion.split('/').at(-1)!) ?? {});

function detectUnsupportedFields(facts: Facts, crd: CrdPair): Cause | null {
	const last = getLastRevision(facts.history);
	const isDeployed = last?.status === 'deployed';
	const resources = listManifestResources(facts);
	const affected = resources
		.filter(
			({kind, apiVersion}) =>
				kind === textAt(crd.live, 'spec.names.kind') &&
				getApiGroup(apiVersion) === textAt(crd.live, 'spec.group'),
		)
		.filter(({state, changes}) => (state === 'missing' && !isDeployed) || changes.length > 0)
		.map(resource => ({
			resource,
			fields: checkAgainst(crd.live, resource).filter(
				([path]) => !isDeployed || lookupField(resource.live, path) === null,
			),
		}))
		.filter(({fields}) => fields.length > 0);
	const [first] = affected;
	// Helm does upgrade a CRD in templates/. If that has not happened yet, the cause lies elsewhere.
	const templated = resources.find(({kind, name}) => kind === 'CustomResourceDefinition' && name === crd.name);
	if (first === undefined || templated?.state === 'differs') {
		return null;
	}

	const names = formatNames(affected.flatMap(({fields}) => fields.map(([path]) => formatFieldPath(path))));
	const isRejected =
		!isDeployed &&
		affected.some(({fields}) => fields.some(([path]) => last?.description?.includes(String(path.at(-1)))));
	const shared = {
		rule: 'crd-outdated',
		impact: isRejected
			? {level: 'blocked', summary: 'The API server rejects the resource, so every upgrade fails.'}
			: {
					level: isDeployed ? 'blocked' : 'risk',
					summary: 'The API server drops unknown fields, so these settings have no effect.',
				},
		evidence: affected
			.slice(0, 3)
			.map(({resource, fields}) =>
				observe(
					resource,
					`sets ${formatNames(fields.map(([path]) => formatFieldPath(path)))}, which the installed CRD does not accept`,
				),
			),
		symptoms: isRejected
			? ['object-invalid', 'failed-but-serving', 'no-deployed-release']
			: isDeployed
				? ['drift']
				: [],
		prefersFix: true,
		avoid: ['Do not delete the CRD to reinstall it: that deletes all of its resources.'],
	} satisfies Partial<Cause>;
	if (
		crd.stored !== null &&
		affected.some(({resource, fields}) => checkAgainst(crd.stored, resource).length < fields.length)
	) {
		return createCause({
			...shared,
			code: 'crd-outdated',
			resource: toCrdReference(crd),
			summary: `CRD ${crd.name} is older than the chart and lacks ${names}: Helm never upgrades crds/`,
			fixes: [buildApplyFix(facts, affected)],
		});
	}

	const correction = buildChartFix(`Correct ${names} in ${formatResource(first.resource)}`);
	const applyArguments = ['apply', '--server-side', '--force-conflicts', '--filename=-'];
	const apply = buildKubectlCommand(facts, applyArguments, null).command ?? `kubectl ${applyArguments.join(' ')}`;
	const update = buildFix(
		`Update CRD ${crd.name}`,
		{
			command: null,
			needs: [
				'the chart that ships the CRD, which is not in the release record: ' +
					`helm show crds CHART | ${apply}`,
			],
		},
		'Helm never upgrades crds/, including those of subcharts. Apply the resource again afterwards.',
		'Apply the earlier CRD, which prunes the new fields.',
	);
	return createCause({
		...shared,
		code: 'field-not-in-crd',
		resource: first.resource,
		summary: `${formatResource(first.resource)} sets ${names}, which the installed CRD ${crd.name} does not accept`,
		suspects: [suspect(first.resource, /^spec/u)],
		fixes: crd.stored === null && templated === undefined ? [update, correction] : [correction],
	});
}

/** Operator charts usually contain no custom resources, so the CRDs are compared directly. */
function detectUnappliedCrds(facts: Facts, crds: readonly CrdPair[]): Cause | null {
	const findFailing = ({name, stored}: CrdPair) =>
		getWorkloads(facts).filter(
			({health}) =>
				health.status !== 'ready' &&
				health.log.some(
					line =>
						/no matches for kind|could not find the requested resource|unknown field|not found|\bCRD\b/u.test(
							line,
						) &&
						(line.includes(name) || line.includes(textAt(stored, 'spec.names.kind') ?? name)),
				),
		);
	// If none is installed, the user chose --skip-crds. If the live CRD has other additions, it may be the newer one.
	const outdated = crds.filter(
		crd =>
			listAdditions(crd.stored, crd.live).length > 0 &&
			(findFailing(crd).length > 0 ||
				(crds.some(({live}) => live !== null) && listAdditions(crd.live, crd.stored).length === 0)),
	);
	const first = outdated.find(crd => findFailing(crd).length > 0) ?? outdated[0];
	if (first === undefined) {
		return null;
	}

	const failing = findFailing(first);
	return createCause({
		code: 'crd-outdated',
		rule: 'crd-outdated',
		resource: toCrdReference(first),
		confidence: 'likely',
		summary: `CRD ${first.name} is ${first.live === null ? 'not installed' : 'older than the chart'}: Helm never upgrades crds/`,
		impact:
			failing.length > 0
				? {level: 'degraded', summary: `${formatResource(failing[0]!)} fails without the current CRD.`}
				: {level: 'risk', summary: 'The API server drops or rejects whatever uses the newer definition.'},
		evidence: outdated
			.slice(0, 3)
			.map(crd =>
				observe(toCrdReference(crd), `the cluster lacks ${formatNames(listAdditions(crd.stored, crd.live))}`),
			),
		fixes: [buildApplyFix(facts, [])],
		prefersFix: true,
		explains: failing,
	});
}

export const detectOutdatedCrds: Detector = facts => {
	const crds = facts.related?.crds ?? [];
	const causes = crds.flatMap(crd => detectUnsupportedFields(facts, crd) ?? []);
	return causes.length > 0 ? causes : [detectUnappliedCrds(facts, crds)].filter(cause => cause !== null);
};
