import type {ActionRequest} from '../../actions/action.ts';
import {getAction} from '../../actions/registry.ts';
import type {Policy, PolicyFlags} from '../../config/policy.ts';
import {waitStrategies} from '../../helm/options.ts';
import {fail, ok} from '../../shared/result.ts';
import {formatGoDuration, parseDuration} from '../../shared/time.ts';
import {createFormModal, type Form, type FormField} from './form.tsx';

/** `policies` has one entry for each release that the plan runs Helm on. */
type OptionsInput = {readonly request: ActionRequest; readonly policies: readonly Policy[]};

/** The value of a setting that differs between the releases of a group. */
const mixed = 'mixed';

const listFields = ({request, policies}: OptionsInput): readonly FormField[] => {
	const readSetting = (
		read: (policy: Policy) => string,
		choices?: readonly string[],
	): Pick<FormField, 'value' | 'choices'> => {
		const [value, ...others] = new Set(policies.map(policy => read(policy)));
		return others.length === 0 ? {value: value!, choices} : {value: mixed, choices: choices && [mixed, ...choices]};
	};

	const pods = {
		label: 'Pods',
		value: request['keepPods'] === true ? 'keep' : 'replace',
		choices: ['replace', 'keep'],
		help: 'keep does not delete stuck pods or restart workloads.',
	};
	return [
		{
			label: 'Timeout',
			...readSetting(({timeout}) => formatGoDuration(timeout.value).replaceAll(/^0m|(?<=[1-9]0*m)0s$/gu, '')),
			help: 'The limit for each wait and each hook, such as 90s or 10m.',
		},
		{
			label: 'Wait',
			...readSetting(({wait}) => wait.value, waitStrategies),
			help: 'watcher and legacy wait until resources are ready, and hookOnly does not. ordered deploys in batches, if Helm supports it.',
		},
		{
			label: 'Hooks',
			...readSetting(({noHooks}) => (noHooks.value ? 'skip' : 'run'), ['run', 'skip']),
			help: 'skip leaves out every hook, such as a migration or backup Job.',
		},
		...(getAction(request.kind).flags.some(({name}) => name === 'keep-pods') ? [pods] : []),
	];
};

/** Turns the edited values into flags. Unchanged settings keep their source, such as the config file. */
export const applyOptions = (input: OptionsInput, values: readonly string[]): ActionRequest => {
	const [timeout, wait, hooks, pods] = listFields(input).map(({value}, index) =>
		values[index] === value ? undefined : values[index],
	);
	return {
		...input.request,
		...(pods !== undefined && {keepPods: pods === 'keep'}),
		flags: {
			...(input.request['flags'] as PolicyFlags | undefined),
			...(timeout !== undefined && {timeout: parseDuration(timeout)}),
			...(wait !== undefined && {wait}),
			...(hooks !== undefined && {noHooks: hooks === 'skip'}),
		},
	};
};

export const optionsModal = createFormModal('options', (input: OptionsInput): Form => {
	const fields = listFields(input);
	return {
		title: 'Helm options for this plan',
		fields,
		submit: texts =>
			texts[0] !== fields[0]!.value && parseDuration(texts[0]!) === null
				? fail(
						'usage',
						`"${texts[0]}" is not a valid timeout.`,
						'Use a number with a unit, such as 90s or 10m.',
					)
				: ok({kind: 'answer', question: 'options', texts}),
	};
});
