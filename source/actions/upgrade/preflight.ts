import {limitItems} from '../../diff/condense.ts';
import type {ObjectDiff} from '../../diff/types.ts';
import {isOverlappingPath} from '../../drift/server-diff.ts';
import {quoteCommand} from '../../helm/command.ts';
import {listDeclaredKinds} from '../../manifest/address.ts';
import type {ManifestChanges} from '../../manifest/objects.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {isPending} from '../../release/history/status.ts';
import type {LocatedChange} from '../../shared/diff/change.ts';
import {formatFieldPath, isPathPrefix, lookupField} from '../../shared/field-path.ts';
import {isMapping} from '../../shared/json.ts';
import {stripControlCharacters} from '../../shared/safe-text.ts';
import {checkAutoscaledReplicas, checkOwnershipTakeover, resourceChecks} from '../apply/preflight.ts';
import type {Blocker} from '../plan/blocker.ts';
import {quoteTriageCommand} from '../plan/commands.ts';
import {isChecksum} from '../plan/overview.ts';
import type {PlannedObject} from '../plan/types.ts';
import {
	getApplyMethod,
	getBaseRevision,
	getOperation,
	type ApplyCheck,
	type ApplyFacts,
	type BaseApplyFacts,
} from '../preflight/apply-facts.ts';
import {
	checkApiVersionDeletionBug,
	checkApplyMethodPreserved,
	checkHelmSupported,
	checkManagedByOtherTool,
} from '../preflight/environment.ts';
import {checkTargetNamespace} from '../preflight/flux.ts';
import {checkLeftoverRollbackHooks} from '../preflight/hook-objects.ts';
import {checkManifests} from '../preflight/manifest.ts';
import {
	checkLatestRecordDecodable,
	checkMisplacedRecords,
	checkRollbackArguments,
	checkRollbackRecordInfo,
} from '../preflight/records.ts';
import {hasOwnershipMetadata} from '../preflight/resources.ts';
import {checkSequencingPreserved} from '../preflight/sequencing.ts';
import type {UpgradePreview} from './types.ts';

const formatList = (items: readonly string[]): string => limitItems(items, 8).join(', ');

const formatPaths = (changes: readonly LocatedChange[]): string =>
	formatList(changes.map(({path}) => formatFieldPath(path)));

export const getDiffLabel = ({address, source}: ObjectDiff): string => address ?? source ?? 'an unnamed resource';

const formatRelease = ({cluster, release}: BaseApplyFacts): string => `${cluster.namespace}/${release.name}`;

const checkUpgradeStatus = (facts: BaseApplyFacts): readonly Blocker[] => {
	const {history} = facts;
	const {status = null, revision} = getLastRevision(history) ?? {};
	const isUpgradable =
		status === 'failed' ||
		status === 'superseded' ||
		(history.helmView.deployed !== null && !isPending(status) && status !== 'uninstalling');
	if (isUpgradable || getOperation(facts) === 'install') {
		return [];
	}

	const nextStep =
		status === 'uninstalled'
			? 'Reinstall it with --install --chart, or roll back.'
			: `Run ${quoteTriageCommand(facts, `${isPending(status) ? 'unlock' : 'triage'} ${formatRelease(facts)}`)} first.`;
	return [
		{
			code: 'not-upgradable',
			message:
				`Helm cannot upgrade the release while revision ${revision ?? '?'} is ${status ?? 'unreadable'}. ` +
				nextStep,
		},
	];
};

/** Reports what prevents even a dry run. */
export const checkCanRender = (facts: BaseApplyFacts): readonly Blocker[] => [
	...checkRollbackArguments(facts),
	...checkLatestRecordDecodable(facts),
	...checkMisplacedRecords(facts),
	...checkTargetNamespace(facts),
	...checkRollbackRecordInfo(facts),
	...checkUpgradeStatus(facts),
	...checkHelmSupported(facts).filter(({isFatal}) => isFatal === true),
];

/** Helm 4 drops null defaults that Helm 3 renders. The API server treats them as absent. */
const isNullOnly = ({before, after}: LocatedChange): boolean =>
	[before, after].every(
		side =>
			side === null ||
			(isMapping(side) && Object.values(side).length > 0 && Object.values(side).every(value => value === null)),
	);

/** A chart that generates a secret once and looks it up afterward has another checksum on its first render. */
const isChecksumChange = (field: LocatedChange): boolean => field.change === 'changed' && isChecksum(field);

/** Reports differences from the stored manifest, except those that also occur between two renders. */
export const checkStoredManifest = (
	differences: readonly ObjectDiff[],
	repeated: readonly ObjectDiff[],
): readonly Blocker[] =>
	differences.flatMap((difference): Blocker[] => {
		const {state, source, before, after} = difference;
		const unstable = repeated
			.filter(
				other =>
					other.state === state &&
					(state === 'differs'
						? other.after === after
						: other.source === source && (other.after ?? other.before)?.kind === (after ?? before)?.kind),
			)
			.flatMap(({changes}) => changes);
		const changes = difference.changes.filter(
			change =>
				!isNullOnly(change) &&
				!isChecksumChange(change) &&
				!unstable.some(({path}) => isPathPrefix(path, change.path)),
		);
		if (state === 'equal' || (changes.length === 0 && difference.changes.length > 0)) {
			return [];
		}

		const detail = {
			added: 'adds this resource',
			removed: 'does not render this resource',
			differs: `changes ${formatPaths(changes)}`,
		}[state];
		return [
			{
				code: 'chart-mismatch',
				message:
					`Even with unchanged values, the stored chart ${detail}. The release may have used a post-renderer, ` +
					'or the chart reads cluster state that has changed. Deploy from your pipeline, or pass --chart.',
				object: getDiffLabel(difference),
			},
		];
	});

/** Secrets come first, because a regenerated password locks an application out of its data. */
export const checkStableRender = (repeated: readonly ObjectDiff[], isInstall: boolean): readonly Blocker[] =>
	repeated
		.filter(({state}) => state !== 'equal')
		.filter(
			({state, source}) =>
				state !== 'removed' || !repeated.some(other => other.state === 'added' && other.source === source),
		)
		.toSorted((a, b) => Number(b.after?.kind === 'Secret') - Number(a.after?.kind === 'Secret'))
		.map(difference => ({
			code: 'unstable-render',
			message:
				'The chart renders ' +
				(difference.state === 'differs' ? formatPaths(difference.changes) : "this resource's name") +
				' differently each time, ' +
				(difference.after?.kind === 'Secret' && !isInstall
					? 'so this password or key would be regenerated and whatever uses the current one may stop working. '
					: 'so Helm will not deploy the previewed value. ') +
				'Set a fixed value if the chart allows it.',
			object: getDiffLabel(difference),
		}));

/** Helm rejects an existing resource that is new to the manifest unless it has the release's ownership metadata. */
const checkOwnership: ApplyCheck = (facts, changes, objects) => {
	const added = new Set(changes.created.map(({address}) => address));
	const conflicts = objects.filter(
		({address, live}) => added.has(address) && live !== null && !hasOwnershipMetadata(facts, live),
	);
	return [
		...conflicts.map(({address, owner}): Blocker => ({
			code: 'ownership-conflict',
			message:
				'This resource exists and ' +
				(owner === null || owner === formatRelease(facts)
					? 'lacks Helm ownership metadata'
					: `belongs to release ${owner}`) +
				`, so Helm would stop. To take it over in this plan, add ${quoteCommand([`--adopt=${stripControlCharacters(address, 'mark')}`])}.`,
			object: address,
		})),
		...checkOwnershipTakeover(
			facts,
			changes,
			objects.filter(({address}) => !added.has(address)),
		),
	];
};

/** A client-side patch is computed from the deployed revision, so it never removes what only a failed one added. */
const checkLeftoverFields = (
	facts: ApplyFacts,
	{changes}: UpgradePreview,
	{before}: ManifestChanges,
	objects: readonly PlannedObject[],
): readonly Blocker[] => {
	const {last} = facts.history.helmView;
	const base = getBaseRevision(facts);
	if (base === null || base === last || getApplyMethod(facts) === 'ssa') {
		return [];
	}

	return changes
		.filter(({state, hook}) => state === 'differs' && !hook)
		.flatMap(({address, changes: fieldChanges}): Blocker[] => {
			const {live = null, fields = []} = objects.find(object => object.address === address) ?? {};
			const leftovers = fieldChanges.filter(
				({change, path}) =>
					change === 'removed' &&
					lookupField(live, path) !== null &&
					lookupField(before.get(address ?? '')?.document.value ?? null, path) === null &&
					!fields.some(field => field.outcome !== 'survives' && isOverlappingPath(field.path, path)),
			);
			const message =
				`Helm will not remove ${formatPaths(leftovers)}, which revision ${last} added, because it computes ` +
				`the patch from revision ${base}. Set another value instead, or roll back first.`;
			return leftovers.length === 0 ? [] : [{code: 'leftover-fields', message, object: address}];
		});
};

/** Helm's dry run has already checked that the manifests parse and that their kinds are served, but not the hooks. */
const checkHookManifests: ApplyCheck = facts => {
	const declared = listDeclaredKinds([...facts.target, ...facts.hooks]);
	const documents = facts.policy.noHooks.value
		? []
		: facts.hooks.filter(({kind}) => declared.every(other => other.kind !== kind));
	const groups = [{where: 'the new hooks', revision: null, documents, effect: 'Helm would fail at that hook'}];
	return checkManifests(facts, groups, 'The hooks cannot be checked');
};

const upgradeChecks: readonly ApplyCheck[] = [
	checkOwnership,
	checkHookManifests,
	...resourceChecks,
	checkAutoscaledReplicas,
	checkLeftoverRollbackHooks,
	checkApplyMethodPreserved,
	checkSequencingPreserved,
	checkApiVersionDeletionBug,
	checkHelmSupported,
];

export const findUpgradeBlockers = (
	facts: ApplyFacts,
	preview: UpgradePreview,
	changes: ManifestChanges,
	objects: readonly PlannedObject[],
): readonly Blocker[] => [
	...preview.blockers,
	...checkManagedByOtherTool(facts),
	...(preview.release === null ? [] : upgradeChecks.flatMap(check => check(facts, changes, objects))),
	...checkLeftoverFields(facts, preview, changes, objects),
];
