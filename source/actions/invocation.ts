/** Describes a request for the journal, so that triage can offer to repeat it. It must contain no secret. */
import type {Invocation} from '../audit/journal-format.ts';
import type {Redactor} from '../redact/types.ts';
import {isJsonEqual} from '../shared/json.ts';
import {parseAssignments} from '../values/changes.ts';
import {formatValuePath} from '../values/paths.ts';
import type {ActionRequest} from './action.ts';
import type {Plan} from './plan/types.ts';
import type {RequestArguments} from './request-arguments.ts';

type Flag = RequestArguments['flags'][number];

const fileFlags: ReadonlySet<string> = new Set(['values', 'chart', 'manifest', 'log']);

/** A short secret can be recognized only inside its values, so a setting is kept only if the plan shows it unmasked. */
function isShownInPlan([name, text]: Flag, {values = []}: Plan): boolean {
	const assignments = parseAssignments(name === 'set' ? {set: [String(text)]} : {setString: [String(text)]});
	return (
		assignments.ok &&
		assignments.value.every(({path, value}) =>
			values.some(shown => shown.path === formatValuePath(path) && isJsonEqual(shown.after, value)),
		)
	);
}

const formatFlag = ([name, value]: Flag): string => (value === true ? `--${name}` : `--${name}=${value}`);

export function describeInvocation(
	request: ActionRequest,
	{positionals, flags}: RequestArguments,
	plan: Plan,
	redactor: Redactor,
): Invocation {
	const canStore = (flag: Flag): boolean => {
		const [name, value] = flag;
		const isStandardInput = fileFlags.has(name) && value === '-';
		const isSetting = name === 'set' || name === 'set-string';
		return (
			!isStandardInput &&
			redactor.text(formatFlag(flag)) === formatFlag(flag) &&
			(!isSetting || isShownInPlan(flag, plan))
		);
	};

	const stored = flags.filter(flag => canStore(flag));
	const omitted = flags.filter(flag => !stored.includes(flag)).map(([name]) => `--${name}`);
	return {
		command: request.kind,
		arguments: [...positionals, ...stored.map(flag => formatFlag(flag))],
		omitted: [...new Set([...omitted, ...(request['edit'] === true ? ['--values'] : [])])],
		readsFiles: stored.some(([name]) => fileFlags.has(name)),
	};
}
