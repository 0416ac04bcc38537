import type {Release} from '../../helm/types.ts';
import type {History} from '../../release/history/types.ts';
import {computeReleaseValues} from '../../release/record/computed-values.ts';
import {loadHistory, selectReadableRevision} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {formatFieldPath, lookupField} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import type {Mapping} from '../../shared/json.ts';
import {suggestClosestMatch} from '../../shared/suggest.ts';
import {wrapText} from '../../shared/text-layout.ts';
import {checkValues} from '../../values/collect.ts';
import {limitRenderTime} from '../../values/experiment.ts';
import type {RenderedChange} from '../../values/fields.ts';
import {describeIgnoredValue} from '../../values/ignored.ts';
import {describeFieldsSetBy, listFieldsSetBy} from '../../values/inspect.ts';
import {findValueMistakes} from '../../values/mistakes.ts';
import {formatValuePath, listLeaves, parseValuePath} from '../../values/paths.ts';
import {createValuesSubject} from '../../values/revisions.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {serializeReleaseReference} from '../output/json.ts';
import {toSafeJson} from '../output/output.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/arguments.ts';

type Target = {readonly session: Session; readonly history: History; readonly release: Release};

type Report = {readonly lines: readonly string[]; readonly json: Mapping; readonly hasProblems: boolean};

const serializeFields = (fields: readonly RenderedChange[]): readonly Mapping[] =>
	fields.map(({kind, name, path}) => ({kind, name, path: formatFieldPath(path)}));

const formatReleaseArgument = ({namespace, name, version}: Release): string =>
	`${namespace ? `${namespace}/` : ''}${name}@${version}`;

const reportMistakes = async ({session, history, release}: Target, signal: AbortSignal): Promise<Report> => {
	const subject = createValuesSubject(history, release);
	const {ignored, notChecked} = await checkValues(session, subject, limitRenderTime(signal));
	const mistakes = findValueMistakes(subject).map(({code, path, message, advice}) => ({
		code,
		key: formatValuePath(path),
		message: `${message}. ${advice}.`,
	}));
	const messages = [
		...ignored.map(item => describeIgnoredValue(session.redactor, item)),
		...mistakes.map(({message}) => message),
	];
	const supplied = formatCount(listLeaves(release.config, false).length, 'supplied value');
	return {
		hasProblems: messages.length > 0,
		lines: [
			`Found ${messages.length === 0 ? 'no mistakes' : formatCount(messages.length, 'mistake')} in the ${supplied} of revision ${release.version}.`,
			...messages.map(message => `  ${message}`),
			...notChecked.map(what => `Not checked: ${what}`),
			`To print the values, run: helm-triage get values ${formatReleaseArgument(release)}`,
		],
		json: {
			ignored: ignored.map(({path, intended, confidence, changes}) => ({
				key: formatValuePath(path),
				intended: intended === null ? null : formatValuePath(intended.path),
				reason: intended?.mistake ?? null,
				confidence,
				changedFields: serializeFields(changes),
			})),
			mistakes,
			notChecked,
		},
	};
};

const reportFields = async ({session, release}: Target, key: string, signal: AbortSignal): Promise<Report> => {
	const path = parseValuePath(key);
	const values = computeReleaseValues(release, 3);
	if (path === null || lookupField(values, path) === null) {
		const suggestion = suggestClosestMatch(
			key,
			listLeaves(values, false).map(leaf => formatValuePath(leaf.path)),
		);
		throw new CommandError(
			'usage',
			`Revision ${release.version} has no value ${key}.`,
			suggestion === null
				? 'List its values with `helm-triage show NAME values --all`.'
				: `Did you mean ${suggestion}?`,
		);
	}

	const fields = await listFieldsSetBy(session, release, path, signal);
	const lines = describeFieldsSetBy(path, fields);
	if (!fields.ok) {
		throw new CommandError(
			fields.problem.code,
			lines[0]!,
			'Compare two runs of `helm template` on the complete chart instead.',
		);
	}

	return {hasProblems: false, lines, json: {key, fields: serializeFields(fields.value)}};
};

const loadTarget = async (context: CommandContext): Promise<Target> => {
	const query = unwrap(resolveReleaseArgument(context, valuesCommand, {maxPositionals: 2, revisions: true}));
	const session = unwrap(await context.open());
	const {history} = await context.output.finish(loadHistory(session, query, context.signal));
	const selected = unwrap(
		selectReadableRevision(history, query.revision ?? history.helmView.last ?? history.revisions[0]?.revision ?? 1),
	);
	return {session, history, release: selected.release};
};

export const valuesCommand: Command = {
	name: 'values',
	summary: 'Find ignored values, or the fields that a value sets',
	usage: ['values NAME[@REVISION]', 'values NAME[@REVISION] KEY'],
	examples: ['values payments/api'],
	notes: [
		'Reads the templates in the release record, and confirms what it finds with `helm template`. KEY has the syntax of --set, and needs Helm. To print the values, use `show NAME values`.',
		'Exits 3 if it finds a mistake, otherwise 0. Never changes the cluster.',
	],
	flags: [revisionFlag],
	outputs: ['text', 'json'],
	async run(context) {
		const {output, format, positionals, signal} = context;
		const key = positionals[1];
		const target = await loadTarget(context);
		const report = key === undefined ? reportMistakes(target, signal) : reportFields(target, key, signal);
		const {lines, json, hasProblems} = await report.finally(() => {
			if (signal.aborted) {
				throw new CommandError('interrupted', 'Interrupted. Nothing was changed.');
			}
		});
		const {history, release} = target;
		if (format === 'json') {
			output.json({
				release: serializeReleaseReference({...history.release, revision: release.version}, output),
				...Object.fromEntries(
					Object.entries(json).map(([name, value]) => [name, toSafeJson(value, output.text)]),
				),
			});
		} else {
			for (const row of lines.flatMap(line => wrapText(output.text(line), output.columns ?? Infinity))) {
				output.print(row);
			}
		}

		return hasProblems ? 3 : 0;
	},
};
