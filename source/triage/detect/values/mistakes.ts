/** Values of the wrong type, and lists that replace the chart's instead of extending them. */
import type {Release} from '../../../helm/types.ts';
import {splitManifest} from '../../../manifest/split.ts';
import type {ManifestDocument} from '../../../manifest/types.ts';
import {formatFieldPath, lookupField} from '../../../shared/field-path.ts';
import {formatCount} from '../../../shared/format.ts';
import {isList, parseJson} from '../../../shared/json.ts';
import {describeFieldChange, joinManifests, mentionsValue, type RenderedChange} from '../../../values/fields.ts';
import {
	changesOnlyDigits,
	describeType,
	findMistypedFields,
	findSuppliedSource,
	findValueMistakes,
	quoteAdvice,
	type MistypedField,
	type ValueMistake,
} from '../../../values/mistakes.ts';
import {formatValuePath, listLeaves, type Assignment} from '../../../values/paths.ts';
import {findTrial, getLatestRelease, offerAssignments} from '../../options/upgrade-options.ts';
import {getValueChanges} from '../../request.ts';
import type {Facts, Option} from '../../types.ts';
import {buildChartFix, createCause} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import type {ValuesSubject} from '../../../values/ignored.ts';
import {touchesFailure} from './fields.ts';
import {getValuesSubject} from '../../edits/value-corrections.ts';

const rejectionSymptoms = [
	'object-invalid',
	'failed-but-serving',
	'no-deployed-release',
	'wrong-rollback-target',
	'hook-failed',
	'drift',
] as const;

function describeField({kind, name, value}: ManifestDocument, {path}: MistypedField): string {
	const variable = path.at(-3) === 'env' ? lookupField(value, [...path.slice(0, -1), 'name'])?.value : null;
	return `${typeof variable === 'string' ? `env ${variable}` : formatFieldPath(path)} of ${kind}/${name}`;
}

function offerTypeFix(
	facts: Facts,
	subject: string,
	{value, expected}: MistypedField,
	source: Assignment | null,
): Option {
	const needsQuotes = expected === 'a string' && typeof value !== 'object';
	const title = needsQuotes ? `Quote ${subject}` : `Make ${subject} ${expected}`;
	const corrected = needsQuotes ? String(value) : typeof value === 'string' ? parseJson(value) : null;
	if (source === null || corrected === null || describeType(corrected) !== expected) {
		return buildChartFix(title, needsQuotes ? `${quoteAdvice}. In a template, add \`| quote\`.` : undefined);
	}

	// Whether a template prints quotes may not depend on the type of the value.
	const upgrade = offerAssignments(facts, title, [{source: source.path, path: source.path, value: corrected}]);
	return source.value === corrected || findTrial(facts, getValueChanges(upgrade.request))?.fields.length === 0
		? buildChartFix(
				`${title} in the template`,
				`Changing the type of the value does not help. ${needsQuotes ? 'Add' : 'Remove'} \`| quote\` where the template prints it.`,
			)
		: upgrade;
}

function reportRejectedField(facts: Facts, release: Release, document: ManifestDocument, field: MistypedField): Cause {
	const source = findSuppliedSource(release, document, field);
	const key = source === null ? null : formatValuePath(source.path);
	const {value, expected} = field;
	return createCause({
		code: 'value-wrong-type',
		rule: 'object-invalid',
		resource: {
			kind: document.kind ?? '',
			name: document.name ?? '',
			namespace: document.namespace ?? release.namespace,
		},
		summary: `${key === null ? '' : `${key} has the wrong type: `}${describeField(document, field)} is ${describeType(value)}, but must be ${expected}`,
		impact: {level: 'blocked', summary: 'The API server rejects the resource, so a plain retry fails again.'},
		evidence: [
			createEvidence(
				`${formatFieldPath(field.path)} is ${describeType(value)}`,
				document.source ?? 'the stored manifest',
			),
		],
		fixes: [offerTypeFix(facts, key ?? describeField(document, field), field, source)],
		symptoms: rejectionSymptoms,
	});
}

/** Explains the decoding error of a failed revision. */
export const detectRejectedTypes: Detector = facts => {
	const release = getLatestRelease(facts);
	const error = release?.status === 'failed' ? (release.description ?? '') : '';
	return release === null || !/unmarshal|expect|\btype\b/u.test(error)
		? []
		: splitManifest(joinManifests(release))
				.filter(({kind}) => kind !== null && error.includes(kind))
				.flatMap(document =>
					findMistypedFields(document, error).map(field =>
						reportRejectedField(facts, release, document, field),
					),
				);
};

/** Replacing a list is normal. It is reported if an error names an item that only the chart's list had. */
function traceDroppedItems({release, defaults}: ValuesSubject, errors: readonly string[]): readonly ValueMistake[] {
	return listLeaves(release.config, false).flatMap(({path, value}) => {
		const original = lookupField(defaults, path)?.value ?? null;
		if (!isList(value) || !isList(original)) {
			return [];
		}

		const dropped = original.filter(item => {
			const name = lookupField(item, ['name'])?.value ?? item;
			const word = typeof name === 'string' ? name.split('=', 1)[0]! : '';
			return word.length > 3 && mentionsValue(errors, word) && !mentionsValue(value, word);
		});
		return dropped.length === 0
			? []
			: [
					{
						code: 'list-replaced',
						path,
						message: `${formatValuePath(path)} replaces the chart's list, which drops ${formatCount(dropped.length, 'item')} that the error names`,
						advice: "Add the chart's items to your list: Helm does not merge lists",
						corrections: dropped.map((item, index) => ({
							path: [...path, value.length + index],
							value: item,
						})),
					},
				];
	});
}

/** YAML reads the tag 1.10 as the number 1.1, and the record no longer has the original digits. */
const traceNumericTags = ({release}: ValuesSubject, causes: readonly Cause[]): readonly ValueMistake[] =>
	listLeaves(release.config, false)
		.filter(
			({path, value}) =>
				typeof value === 'number' &&
				!Number.isInteger(value) &&
				/(?:tag|version)$/iu.test(formatValuePath(path)) &&
				causes.some(({code}) => code === 'image-pull') &&
				mentionsValue(release.manifest, value),
		)
		.map(({path}) => ({
			code: 'value-wrong-type',
			path,
			message: `${formatValuePath(path)} is a number, so any trailing zero was lost`,
			advice: quoteAdvice,
			corrections: [],
		}));

/** Of two corrections for a number, takes one whose render changes nothing but the digits. */
function offerCorrection(facts: Facts, {path, alternative, ...preferred}: ValueMistake): Option {
	const offer = ({advice, corrections}: NonNullable<typeof alternative>): Option =>
		offerAssignments(
			facts,
			advice,
			corrections.map(correction => ({...correction, source: path})),
		);
	if (alternative === undefined) {
		return offer(preferred);
	}

	const asString = offer(alternative);
	const asInteger = {
		...offer(preferred),
		effect: 'Keeps all other values. A values file makes it a float again, so change your pipeline or the template too.',
		candidates: [getValueChanges(asString.request).filter(change => change.kind === 'set')],
	};
	const listFields = ({request}: Option): readonly RenderedChange[] =>
		(findTrial(facts, getValueChanges(request))?.fields ?? []).filter(field => !field.path.includes('annotations'));
	const isExact = (option: Option): boolean =>
		listFields(option).length > 0 && listFields(option).every(field => changesOnlyDigits(field));
	return (
		[asString, asInteger].find(option => isExact(option)) ??
		(listFields(asInteger).length === 0
			? asInteger
			: {
					...asInteger,
					command: null,
					needs: ['a change to the template: each value that was rendered changes more than the digits'],
				})
	);
}

export function traceValueMistakes(facts: Facts, causes: readonly Cause[]): readonly Cause[] {
	const subject = getValuesSubject(facts);
	if (subject === null) {
		return [];
	}

	const {release} = subject;
	const rejection = /(?: is invalid: |merge key: |omits key field ).*/su.exec(release.description ?? '')?.[0] ?? '';
	const rejectedWords = new Set<unknown>(rejection.match(/\w+/gu));
	const errors = [rejection, ...causes.flatMap(({error}) => error?.text ?? [])];
	const mistakes = [
		...traceDroppedItems(subject, errors),
		...traceNumericTags(subject, causes),
		...findValueMistakes(subject),
	];
	return [...new Map(mistakes.map(mistake => [formatValuePath(mistake.path), mistake])).values()].flatMap(mistake => {
		const {code, path, message, corrections} = mistake;
		const fix = offerCorrection(facts, mistake);
		const trial = findTrial(facts, getValueChanges(fix.request));
		const fields = trial?.fields ?? [];
		const isRejected = [
			path,
			...corrections.map(correction => correction.path),
			...fields.map(field => field.path),
		].some(keys => rejectedWords.has(keys.findLast(key => typeof key === 'string')));
		// The mistake is harmless if its correction changes nothing, as under a disabled feature.
		return trial?.error === null && fields.length === 0
			? []
			: [
					createCause({
						code,
						rule: 'values-ineffective',
						resource: {...facts.release, kind: 'Release'},
						confidence: 'likely',
						summary: message,
						impact: {
							level: isRejected ? 'blocked' : 'risk',
							summary: 'The manifest differs from what the value was meant to give.',
						},
						evidence: [
							createEvidence(
								`revision ${release.version} supplies ${formatValuePath(path)}`,
								'the release record',
							),
							...fields
								.slice(0, 2)
								.map(field =>
									createEvidence(
										`with the correction: ${describeFieldChange(facts.redactor, field)}`,
										'helm template',
									),
								),
						],
						fixes: [fix],
						explains: causes.filter(cause => touchesFailure(fields, cause)).map(({resource}) => resource),
						symptoms: isRejected ? rejectionSymptoms : [],
					}),
				];
	});
}
