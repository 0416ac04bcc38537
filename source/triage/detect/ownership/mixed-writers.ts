import {parseFieldManagerEntries} from '../../../kubernetes/object-metadata.ts';
import {getLastRevision, getRevisionsVisibleToHelm} from '../../../release/history/revisions.ts';
import type {Revision} from '../../../release/history/types.ts';
import {isHelmRecordManager} from '../../../release/history/writers.ts';
import {isWrittenByFlux} from '../../../release/record/flux-origin.ts';
import {formatCount, joinWithAnd} from '../../../shared/format.ts';
import {getObjectField, isApiObject} from '../../../shared/json.ts';
import {formatShortDuration, parseTimestamp} from '../../../shared/time.ts';
import {reportState, type ReleaseCauseInput} from '../../causes/cause.ts';
import {describeDriftCorrection} from '../gitops/options.ts';
import {createFailureCause, findOperationFailure, type OperationFailure} from '../operations/failure.ts';
import {
	buildStatusEvidence,
	createEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
} from '../../causes/evidence.ts';
import {buildUpgradeOption} from '../../options/options.ts';
import {toolDisplayNames} from '../../owners.ts';
import type {Evidence, Facts} from '../../types.ts';
import type {Detector} from '../../causes/types.ts';

/** Writes by two programs within this window count as competing. */
const competingWriteWindowMs = 15 * 60 * 1000;

type CompetingWriters = {
	readonly first: string;
	readonly second: string;
	readonly seconds: number;
	readonly revision: Revision;
};

/**
 * Finds two different programs that wrote the latest two records within `competingWriteWindowMs`.
 *
 * Programs that use the Helm SDK appear under their own field manager name, and the Helm CLI as `Helm` (verified on
 * Helm 3.22.0 and 4.3.1). Manual edits are covered by another rule.
 */
const findCompetingWriters = ({history}: Pick<Facts, 'history'>): CompetingWriters | null => {
	const writes = getRevisionsVisibleToHelm(history)
		.slice(0, 2)
		.flatMap(revision =>
			revision.record.object.writers
				.filter(({manager}) => isHelmRecordManager(manager))
				.flatMap(({manager, time}) => {
					const at = parseTimestamp(time);
					return at === null ? [] : [{manager, at, revision}];
				}),
		)
		.toSorted((a, b) => b.at - a.at);
	const [newest] = writes;
	const other = writes.find(({manager}) => manager !== newest?.manager);
	return newest === undefined || other === undefined || newest.at - other.at > competingWriteWindowMs
		? null
		: {
				first: other.manager,
				second: newest.manager,
				seconds: Math.round((newest.at - other.at) / 1000),
				revision: newest.revision,
			};
};

/**
 * The field manager of resources that Helm applies, whatever the binary is called (verified on Helm 3.22.0 and 4.3.1).
 */
const helmFieldManager = 'helm';

/**
 * Returns the addresses of live resources that Helm applied server-side and later patched client-side.
 *
 * Helm 4 uses server-side apply. Helm 3, and Helm 4 after it, use client-side patches, which move the changed fields to
 * a second `managedFields` entry for the same manager (verified with Helm 3.22.0 after 4.3.1). The opposite order
 * leaves one entry, because Helm 4 merges the old one.
 */
const findMixedApplyResources = ({drift}: Pick<Facts, 'drift'>): readonly string[] =>
	drift.known
		? drift.value.report.objects
				.filter(({live}) => {
					const helmEntries = isApiObject(live)
						? parseFieldManagerEntries(getObjectField(live, 'metadata')).filter(
								({manager, subresource}) => manager === helmFieldManager && subresource === null,
							)
						: [];
					const [applied, patched] = ['Apply', 'Update'].map(wanted =>
						helmEntries.find(({operation}) => operation === wanted),
					);
					return (
						applied !== undefined &&
						patched !== undefined &&
						(parseTimestamp(patched.time) ?? 0) > (parseTimestamp(applied.time) ?? Infinity)
					);
				})
				.map(({address}) => address)
		: [];

/** Detects a latest revision written by Helm 3 after one written by Helm 4. Only Helm 4 stores an apply method. */
const findHelm3AfterHelm4 = ({
	history,
}: Pick<Facts, 'history'>): {readonly newest: Revision; readonly older: Revision} | null => {
	const [newest, ...others] = getRevisionsVisibleToHelm(history);
	const isRead = (newest?.record.decoded?.release ?? null) !== null;
	const older =
		newest?.applyMethod === null && isRead ? others.find(({applyMethod}) => applyMethod !== null) : undefined;
	return newest === undefined || older === undefined ? null : {newest, older};
};

type MixedWritersSummary = Required<Pick<ReleaseCauseInput, 'summary' | 'meaning' | 'evidence' | 'confidence'>>;

const maxListedPatchedResources = 3;

/**
 * Matches errors about incompatible flags or flags of another Helm version. This rule's other errors concern resources.
 */
const flagErrorPattern =
	/server-?side apply method|serverSideApply disabled|force replace together|unknown wait strategy|unknown (?:shorthand )?flag|none of the others|invalid (?:argument|wait input)/iu;

const describeWriterFailure = (failure: OperationFailure): Parameters<typeof createFailureCause>[2] =>
	flagErrorPattern.test(failure.parsed.text)
		? {
				problem: 'its flags conflict or do not suit this Helm version',
				meaning:
					'Nothing was applied. Helm 4 detects some flag conflicts only after it creates the ' +
					'revision, and a dry run detects none.',
				needs:
					'flags that match your Helm version: only --force-conflicts with server-side apply, only ' +
					'--force-replace with client-side apply, and neither on Helm 3',
				effect:
					'The upgrade succeeds without the conflicting flags. ' +
					'The failed revision is harmless but stores the requested apply method, so set --server-side ' +
					'explicitly once.',
				notChecked: 'the command line that was used',
				isRollbackIneffective: true,
				avoid: [
					'Do not add another force flag: --force-replace replaces whole resources, and ' +
						'--force-conflicts overwrites fields of other field managers.',
					'Do not alternate between Helm 3 and Helm 4 on one release.',
				],
			}
		: {
				problem: 'a resource was modified concurrently',
				meaning: 'Another client changed or deleted the resource before Helm could write it.',
				needs: 'the other writer identified, and finished or paused',
				effect: 'The same upgrade succeeds once there are no concurrent writes.',
				notChecked: 'which other clients write these resources',
				avoid: [
					'Do not force the upgrade: the other writer will change the resource again.',
					'Do not keep retrying until you have identified the other writer.',
				],
			};

const checkExternalOwners = ({owners, gitops}: Facts, last: Revision): MixedWritersSummary | null =>
	owners.length === 0
		? null
		: {
				summary:
					`${owners.length > 2 ? `${owners.length} tools` : joinWithAnd(owners.map(({tool}) => toolDisplayNames[tool]))} ` +
					`${owners.length === 1 ? 'manages' : 'manage'} this release: make changes in ${owners.length === 1 ? 'its' : 'one'} source`,
				meaning:
					'Changes made with the Helm CLI are replaced when the tool next deploys. ' +
					(gitops?.flux
						? describeDriftCorrection(gitops.flux)
						: "Make the change in the tool's source configuration."),
				confidence: 'certain',
				evidence: [
					buildStatusEvidence(last),
					...(gitops?.flux
						? []
						: [createUncheckedEvidence('whether the managing tool is paused', 'not read')]),
				],
			};

const checkCompetingWriters = (facts: Facts, last: Revision): MixedWritersSummary | null => {
	const writers = findCompetingWriters(facts);
	return writers === null
		? null
		: {
				summary:
					writers.first.length + writers.second.length < 45
						? `Two programs write this release: ${writers.first} and ${writers.second}, ` +
							`${formatShortDuration(writers.seconds, 'sentence')} apart`
						: `Two programs write this release, ${formatShortDuration(writers.seconds, 'sentence')} apart`,
				meaning: "Each applies its own values and flags, overwriting the other's changes.",
				confidence: 'certain',
				evidence: [
					createRecordEvidence(
						writers.revision,
						`last modified by ${writers.second}, after ${writers.first}`,
					),
					buildStatusEvidence(last),
					createUncheckedEvidence('who runs the two programs', 'ask the pipeline owners'),
				],
			};
};

const buildMixedApplyEvidence = (addresses: readonly string[]): readonly Evidence[] =>
	addresses.length === 0
		? []
		: [
				...addresses
					.slice(0, maxListedPatchedResources)
					.map(address =>
						createEvidence('Helm applied it server-side, then patched it client-side', address),
					),
				...(addresses.length > maxListedPatchedResources
					? [
							createEvidence(
								`and ${formatCount(addresses.length - maxListedPatchedResources, 'more resource')}`,
								'live resources',
							),
						]
					: []),
			];

const checkMixedApplyMethods = (facts: Facts, last: Revision): MixedWritersSummary | null => {
	const downgrade = findHelm3AfterHelm4(facts);
	const patched = last.applyMethod === 'ssa' ? [] : findMixedApplyResources(facts);
	if (downgrade === null && patched.length === 0) {
		return null;
	}

	const isHelm3 = last.applyMethod === null;
	return {
		summary: isHelm3
			? `Helm 3 wrote revision ${last.revision} of a release previously applied by Helm 4`
			: `Revision ${last.revision} used client-side apply after an earlier server-side apply`,
		meaning:
			'The record no longer specifies server-side apply, so Helm 4 will also patch client-side. ' +
			'It will not take field ownership from others or correct drift in custom resources.',
		confidence: downgrade === null ? 'likely' : 'certain',
		evidence: [
			createRecordEvidence(
				last,
				isHelm3
					? 'no apply method: Helm 3 wrote it, as Helm 4 always stores one'
					: `apply method ${last.applyMethod ?? ''}`,
			),
			...(downgrade === null
				? []
				: [
						createRecordEvidence(
							downgrade.older,
							`apply method ${downgrade.older.applyMethod ?? ''}: Helm 4 wrote it`,
						),
					]),
			...buildMixedApplyEvidence(patched),
			...(facts.drift.known
				? []
				: [createUncheckedEvidence('the field managers of the live resources', 'not read')]),
			createUncheckedEvidence('which Helm version each pipeline uses', 'ask the pipeline owners'),
		],
	};
};

export const detectMixedWriters: Detector = facts => {
	const failure = findOperationFailure(facts, 'mixed-writers');
	if (failure !== null) {
		return [createFailureCause(facts, failure, describeWriterFailure(failure))];
	}

	const last = getLastRevision(facts.history);
	if (last?.status !== 'deployed') {
		return [];
	}

	// Argo CD writes no release records, so their presence shows a second writer.
	const [owner, ...otherOwners] = facts.owners;
	const isSoleOwner = owner !== undefined && owner.tool !== 'argocd' && otherOwners.length === 0;
	const flux = facts.gitops?.flux;
	// A manual rollback is the intended way to recover, as long as Flux is suspended or has taken over again.
	const isHandedOver = flux && (flux.helmRelease.state === 'suspended' || isWrittenByFlux(last.record.object));
	const competing = isHandedOver ? null : checkCompetingWriters(facts, last);
	const summary = checkExternalOwners(facts, last) ?? competing ?? checkMixedApplyMethods(facts, last);
	if (summary === null || (isSoleOwner && isHandedOver && flux.helmRelease.state !== 'ready')) {
		return [];
	}

	if (isSoleOwner && competing === null) {
		return reportState(facts, {
			rule: 'mixed-writers',
			severity: 'info',
			...summary,
			evidence: [
				{
					...createEvidence(`managed by ${toolDisplayNames[owner.tool]}: ${owner.mark}`, owner.where),
					brief: owner.mark,
				},
				...summary.evidence,
			],
			avoid: ['Do not upgrade or roll back manually while the tool is active.'],
		});
	}

	return reportState(facts, {
		rule: 'mixed-writers',
		...summary,
		fixes: [
			{
				...buildUpgradeOption(
					'Leaves one tool, Helm version and apply method. ' +
						'With Helm 4, one upgrade with --server-side=true switches the release to ' +
						'server-side apply.',
				),
				title: 'Choose one tool, then upgrade',
				needs: ['a single tool and Helm major version for the release'],
			},
		],
		avoid: [
			owner !== undefined &&
				'Do not manually roll back a release that a controller manages: its next deploy reverts the rollback.',
			findHelm3AfterHelm4(facts) !== null &&
				'Do not alternate between Helm 3 and Helm 4: each switch loses fields of the release record.',
		],
	});
};
