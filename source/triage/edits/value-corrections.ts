import {isUninstallStatus} from '../../release/history/status.ts';
import type {History} from '../../release/history/types.ts';
import {lookupField} from '../../shared/field-path.ts';
import {isJsonEqual, isList} from '../../shared/json.ts';
import {findSuspects, isReportable, type IgnoredValue, type ValuesSubject} from '../../values/ignored.ts';
import {formatValuePath} from '../../values/paths.ts';
import {createValuesSubject} from '../../values/revisions.ts';
import {getLatestRelease, offerAssignments} from '../options/upgrade-options.ts';
import type {Facts, Option} from '../types.ts';
import {formatNames} from '../causes/cause.ts';

const staticChecks = new WeakMap<History, ValuesSubject & {readonly suspects: readonly IgnoredValue[]}>();

/** Returns the latest revision with the result of the static check, or null if it is unreadable or uninstalled. */
export function getValuesSubject(facts: Facts): (ValuesSubject & {readonly suspects: readonly IgnoredValue[]}) | null {
	const release = getLatestRelease(facts);
	if (release !== null && !isUninstallStatus(release.status) && !staticChecks.has(facts.history)) {
		const subject = createValuesSubject(facts.history, release);
		staticChecks.set(facts.history, {
			...subject,
			suspects: findSuspects(subject).filter(item => isReportable(item)),
		});
	}

	return staticChecks.get(facts.history) ?? null;
}

export const formatKeys = (values: ReadonlyArray<Pick<IgnoredValue, 'path'>>): string =>
	formatNames(values.map(({path}) => formatValuePath(path)));

/** Offers to supply values under their intended keys. Returns null if that would change nothing. */
export function offerCorrection(facts: Facts, ignored: readonly IgnoredValue[]): Option | null {
	const release = getLatestRelease(facts)!;
	const moves = ignored.flatMap(({path: source, intended, value}) => {
		if (intended === null || lookupField(release.config, intended.path) !== null) {
			return [];
		}

		const current = lookupField(release.chartValues, intended.path)?.value ?? null;
		const wanted = isList(value) && value.length === 1 && typeof current !== 'object' ? value[0]! : value;
		return isJsonEqual(current, wanted) ? [] : [{source, path: intended.path, value: wanted}];
	});
	const title = `Set ${formatKeys(moves)} instead of ${formatKeys(moves.map(({source}) => ({path: source})))}`;
	return moves.length === 0 ? null : offerAssignments(facts, title, moves);
}

const maxSeparateCorrections = 4;

/** The corrections to render: those that the findings offer, and single ones, to see which explains a failure. */
export const listCorrections = (facts: Facts, ignored: readonly IgnoredValue[]): readonly Option[] =>
	[
		...Map.groupBy(ignored, ({changes}) => changes.length > 0).values(),
		...ignored
			.filter(({intended}) => intended !== null)
			.slice(0, maxSeparateCorrections)
			.map(item => [item]),
	].flatMap(group => offerCorrection(facts, group) ?? []);
