/** The selectable lines of the Triage tab, and the cursor on them. */
import type {ActionRequest} from '../../../../actions/action.ts';
import {optionToActionRequest} from '../../../../actions/arguments.ts';
import {formatReleaseAddress, type ReleaseAddress} from '../../../../release/address.ts';
import {formatResource} from '../../../../triage/causes/cause.ts';
import {hasKind} from '../../../../triage/prerequisites.ts';
import {getHealthVerdict, isListed, listOptions} from '../../../../triage/render/view.ts';
import type {Finding, Option} from '../../../../triage/types.ts';
import {getSelectedFinding, type ReleaseState} from '../state.ts';

/** `id` stays the same when a refresh rewords the line. */
export type TriageLine = {readonly id: string} & (
	| {readonly kind: 'option'; readonly option: Option; readonly isRecommended: boolean}
	/** The answer that the Helm client of a young lock has stopped. */
	| {readonly kind: 'client-dead'}
	/** A link to the release that is at fault. */
	| {readonly kind: 'upstream'; readonly release: ReleaseAddress}
	/** A link to another finding of the same release. */
	| {readonly kind: 'finding'; readonly index: number; readonly finding: Finding}
);

/** Returns null if the headline is that nothing fails. Notes then have it only once the user has opened one. */
export function getHeadlineFinding(state: ReleaseState): Finding | null {
	const triage = state.opened.value?.triage;
	const isHealthy = triage !== undefined && getHealthVerdict(triage) !== null;
	return isHealthy && state.finding === null ? null : getSelectedFinding(state);
}

/** The seconds that were left, when the release was read, until its lock counts as stale. */
export const getSecondsUntilStale = (state: ReleaseState): number | null =>
	getSelectedFinding(state)
		?.options.flatMap(({needs}) => needs)
		.find(item => hasKind(item, 'stale-lock'))?.seconds ?? null;

/** Only the user can know whether the client of a young lock has stopped, unless it was seen to run. */
export const isLockQuestion = (state: ReleaseState): boolean =>
	getSelectedFinding(state)?.row === 'operation-in-progress' &&
	state.clientDeadOverride === null &&
	getSecondsUntilStale(state) !== null;

const identifyFinding = ({row, cause}: Finding): string =>
	cause === undefined ? row : `${row} ${formatResource(cause.resource)}`;

function listOptionLines(state: ReleaseState, finding: Finding | null): readonly TriageLine[] {
	const {findings = [], lastUpgrade = null} = state.opened.value?.triage ?? {};
	// If nothing visible fails, the rollback of the last upgrade is offered but not recommended.
	const offered = lastUpgrade?.rollback && findings.every(({isNote}) => isNote) ? [lastUpgrade.rollback] : [];
	const options = listOptions(finding ?? {options: offered, recommended: null});
	return options.map(option => ({
		kind: 'option',
		id: JSON.stringify([option.id, option.revision, option.request ?? option.command]),
		option,
		isRecommended: option.isRecommended,
	}));
}

/** Lists the lines in display order. */
export function listTriageLines(state: ReleaseState): readonly TriageLine[] {
	const finding = getHeadlineFinding(state);
	const lines = [...listOptionLines(state, finding)];
	if (isLockQuestion(state)) {
		lines.push({kind: 'client-dead', id: 'client-dead'});
	}

	if (finding?.upstream !== undefined) {
		lines.push({kind: 'upstream', id: formatReleaseAddress(finding.upstream), release: finding.upstream});
	}

	for (const [index, other] of (state.opened.value?.triage.findings ?? []).entries()) {
		if (other !== finding && isListed(other)) {
			lines.push({kind: 'finding', id: identifyFinding(other), index, finding: other});
		}
	}

	// Manual steps have nothing but their order to tell them apart.
	return lines.map((line, index) => {
		const earlier = lines.slice(0, index).filter(({id}) => id === line.id);
		return {...line, id: `${line.id} ${earlier.length}`};
	});
}

/** The cursor is on the first line, the recommended option, until the user moves it or if its line has gone. */
export const getTriageCursor = (state: ReleaseState, lines = listTriageLines(state)): number =>
	Math.max(
		lines.findIndex(({id}) => id === state.line),
		0,
	);

export function getSelectedTriageLine(state: ReleaseState): TriageLine | null {
	const lines = listTriageLines(state);
	return lines[getTriageCursor(state, lines)] ?? null;
}

/** Keeps the selected finding after a refresh, even if others appear or disappear before it. */
export function keepSelectedFinding(before: ReleaseState, after: ReleaseState): ReleaseState {
	const finding = getHeadlineFinding(before);
	// A user who has not moved yet always sees the most important finding.
	if (finding === null || (before.finding === null && before.line === null)) {
		return after;
	}

	const findings = after.opened.value?.triage.findings ?? [];
	const index = findings.findIndex(other => identifyFinding(other) === identifyFinding(finding));
	return index === -1 ? {...after, finding: null, line: null} : {...after, finding: index};
}

export function getSelectedOption(state: ReleaseState): Option | null {
	const line = getSelectedTriageLine(state);
	return line?.kind === 'option' ? line.option : null;
}

/**
 * Finds a suggested action of the given kind. It searches the selected option, the current finding and then all
 * findings.
 */
export function findSuggestedAction(state: ReleaseState, kind: string): ActionRequest | null {
	const selected = getSelectedOption(state);
	const findings = state.opened.value?.triage.findings ?? [];
	return (
		[
			...(selected === null ? [] : [selected]),
			...(getSelectedFinding(state)?.options ?? []),
			...findings.flatMap(({options}) => options),
		]
			.filter(({request}) => request?.release === undefined)
			.map(option => optionToActionRequest(option))
			.find(actionRequest => actionRequest?.kind === kind) ?? null
	);
}
