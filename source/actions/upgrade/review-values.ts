import type {HelmInputs, Release} from '../../helm/types.ts';
import type {AppError} from '../../shared/result.ts';
import {readChartFile} from '../../values/chart.ts';
import {checkValues} from '../../values/collect.ts';
import {limitRenderTime} from '../../values/experiment.ts';
import {parseValuesFile} from '../../values/file.ts';
import {describeIgnoredValue, findSuspects} from '../../values/ignored.ts';
import {explainTypeError, findValueMistakes} from '../../values/mistakes.ts';
import {formatValuePath, listChangedPaths, overlaps, type ValuePath} from '../../values/paths.ts';
import {createValuesSubject} from '../../values/revisions.ts';
import {findStoredRelease} from '../preflight/apply-facts.ts';
import type {RenderContext, SelectedChart, UpgradePreview} from './types.ts';

/** Puts the key of a value with the wrong type before Go's error. */
export const nameMistypedValues = (error: AppError, {chart, values}: HelmInputs, stored: Release | null): AppError => {
	const defaults = parseValuesFile(readChartFile(chart, 'values.yaml'), 'values.yaml', 4);
	const changed = listChangedPaths(stored?.config ?? {}, values);
	const isChanged = (path: ValuePath): boolean =>
		changed.length === 0 || changed.some(other => overlaps(path, other));
	const mistakes = explainTypeError(error.message, values, defaults.ok ? defaults.value.values : {}, isChanged);
	return {
		...error,
		message: [...mistakes.map(({message, advice}) => `${message}. ${advice}.`), error.message].join('\n'),
	};
};

/** Warns about the values that this upgrade changes or stops reading. Another chart may ignore any of them. */
export const reviewValues = async (
	{session, facts: {history}, signal}: RenderContext,
	release: Release,
	{files, origin}: SelectedChart,
): Promise<Pick<UpgradePreview, 'ignored' | 'warnings'>> => {
	const subject = {...createValuesSubject(history, release), ...(origin !== 'record' && {chart: files})};
	const changed = listChangedPaths(findStoredRelease(history, history.helmView.last)?.config ?? {}, release.config);
	const isRelevant = ({path}: {readonly path: ValuePath}): boolean =>
		origin === 'user' || changed.some(other => overlaps(path, other));
	const check = findSuspects(subject).some(suspect => isRelevant(suspect))
		? await checkValues(session, subject, limitRenderTime(signal))
		: {ignored: [], notChecked: []};
	const ignored = check.ignored
		.filter(item => isRelevant(item))
		.toSorted((a, b) => b.changes.length - a.changes.length);
	return {
		ignored: ignored.filter(({confidence}) => confidence === 'certain').map(({path}) => formatValuePath(path)),
		warnings: [
			...ignored.map(item => describeIgnoredValue(session.redactor, item)),
			...findValueMistakes(subject)
				.filter(item => isRelevant(item))
				.map(({message, advice}) => `${message}. ${advice}.`),
			...check.notChecked.map(what => `Not checked: ${what}.`),
		],
	};
};
