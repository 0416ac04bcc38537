import type {Action} from '../action.ts';
import {defineBooleanFlag, defineValueFlag, parseRevision, type Flag, type FlagValues} from '../../shared/flags.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {recreateFlag} from '../writes/recreate.ts';
import type {UpgradePlan, UpgradeRequest} from './types.ts';
import {definePolicyFlags, parsePolicyFlags} from '../policy-flags.ts';
import {executeUpgrade} from './execute.ts';
import {keepPodsFlag} from '../rollback/action.ts';
import {toggleDownloadChart, toggleForceConflicts, toggleRecreate} from '../toggles.ts';
import {parseAssignments} from '../../values/changes.ts';
import {planUpgrade} from './collect.ts';

const groupFlags: readonly Flag[] = [
	defineBooleanFlag('dependency-update', "fetch the chart's dependencies"),
	defineBooleanFlag('download-chart', 'download the chart from your repositories if subcharts are missing'),
	defineBooleanFlag('skip-schema-validation', "do not check the values against the chart's schema"),
	...definePolicyFlags('upgrade'),
	keepPodsFlag,
];

const exactVersionPattern = /^v?\d+\.\d+\.\d+(?:[+-][\w+\-.]+)?$/u;

const validateRequest = (request: UpgradeRequest): Result<UpgradeRequest> => {
	const {chart = null, version = null, install = false} = request;
	if (chart === '' || (chart === null && (install || version !== null))) {
		return fail(
			'usage',
			chart === '' ? '--chart is empty.' : `${install ? '--install' : '--version'} requires --chart.`,
			'Pass --chart PATH, or --chart REPO/NAME --version VERSION.',
		);
	}

	if (version !== null && !exactVersionPattern.test(version)) {
		return fail(
			'usage',
			`--version "${version}" is not an exact version.`,
			'Pass one such as 1.2.3. A range could resolve to a chart that you did not preview.',
		);
	}

	if (request.downloadChart === true && chart !== null) {
		return fail(
			'usage',
			'--download-chart cannot be combined with --chart.',
			'Leave it out: --chart downloads a reference by itself.',
		);
	}

	const {resetValues = false, unset = [], valuesFrom = null} = request;
	if (resetValues && unset.length > 0 && valuesFrom === null) {
		return fail('usage', 'After the values are reset, there is nothing to unset.', 'Use only one of the two.');
	}

	const assignments = parseAssignments(request);
	return assignments.ok ? ok(request) : assignments;
};

/** Parses the answer to the prompt in the UI. */
const parseAnswer = (words: readonly string[]): Result<UpgradeRequest> => {
	const keywords = words.filter(word => !word.includes('=') || word.startsWith('-'));
	const revision = keywords.findLast(word => word.startsWith('@'));
	return keywords.every(word => /^(?:edit|retry|@[1-9]\d*|[^\-@].*-)$/u.test(word))
		? validateRequest({
				kind: 'upgrade',
				set: words.filter(word => word.includes('=')),
				unset: keywords.filter(word => word.endsWith('-')).map(word => word.slice(0, -1)),
				valuesFrom: revision === undefined ? null : Number(revision.slice(1)),
				edit: keywords.includes('edit'),
			})
		: fail('usage', 'Expected KEY=VALUE, KEY-, @REVISION, edit or retry.', 'Use edit for spaces.');
};

const parseUpgradeFlags = (flags: FlagValues): Result<UpgradeRequest> => {
	const policy = parsePolicyFlags('upgrade', flags);
	if (!policy.ok) {
		return policy;
	}

	const valuesFrom = flags.given('values-from') ? parseRevision(flags.text('values-from') ?? '') : ok(null);
	return valuesFrom.ok
		? validateRequest({
				kind: 'upgrade',
				set: flags.list('set'),
				setString: flags.list('set-string'),
				unset: flags.list('unset'),
				valueFiles: flags.list('values'),
				valuesFrom: valuesFrom.value,
				chart: flags.text('chart'),
				version: flags.text('version'),
				dependencyUpdate: flags.isSet('dependency-update'),
				install: flags.isSet('install'),
				keepPods: flags.isSet('keep-pods'),
				...(flags.given('recreate') && {recreate: flags.list('recreate')}),
				...(flags.given('adopt') && {adopt: flags.list('adopt')}),
				...(flags.isSet('reset-values') && {resetValues: true}),
				...(flags.isSet('download-chart') && {downloadChart: true}),
				...(flags.isSet('skip-schema-validation') && {skipSchemaValidation: true}),
				...(flags.isSet('apply-crds') && {applyCrds: true}),
				flags: {...policy.value, ...(flags.given('skip-crds') && {skipCrds: flags.isSet('skip-crds')})},
			})
		: valuesFrom;
};

export const upgrade: Action<UpgradeRequest, UpgradePlan> = {
	name: 'upgrade',
	summary: 'Change values or retry an upgrade, with the stored chart',
	usage: ['upgrade NAME [--set KEY=VALUE]…', 'upgrade NAME --chart PATH|REF [--version VERSION] [--install]'],
	examples: ['upgrade shop/web --set resources.limits.memory=1Gi --dry-run', 'upgrade shop/web --values-from 6'],
	notes: [
		'The chart and values start from the latest revision, even if it failed, so no flags means a retry. ' +
			'Changes apply in this order: --reset-values, --values-from, --unset, --values, --set, --set-string.',
		"Helm does not store subcharts. A chart that has them is taken from Helm's cache, or needs --download-chart, " +
			'--dependency-update or --chart.',
		'The digest covers the chart, the values and the rendered output. Helm renders again just before it runs; ' +
			'if anything differs, the exit code is 7.',
	],
	flags: [
		defineValueFlag('set KEY=VALUE', 'list', 'set a value, as in Helm (repeatable)'),
		defineValueFlag('set-string KEY=VALUE', 'list', 'set a string value (repeatable)'),
		defineValueFlag('values FILE', 'list', 'merge a values file; - reads standard input (repeatable)', 'f'),
		defineValueFlag('unset KEY', 'list', 'remove a value, so that the chart default applies (repeatable)'),
		defineValueFlag(
			'values-from REVISION',
			'text',
			'restore the values that this revision had and the latest lacks',
		),
		defineBooleanFlag('reset-values', 'discard the stored values first'),
		defineValueFlag('chart PATH|REF', 'text', 'use this chart instead of the stored one'),
		defineValueFlag(
			'version VERSION',
			'text',
			'the exact chart version; required for a reference without a tag or digest',
		),
		defineBooleanFlag('install', 'install the release if it has no record; requires --chart'),
		...definePolicyFlags('install').filter(({name}) => name === 'skip-crds'),
		defineBooleanFlag('apply-crds', "create or update the CRDs in the chart's crds/ first"),
		defineValueFlag('adopt KIND/NAME', 'list', 'take over this existing resource first (repeatable)'),
		recreateFlag,
		...groupFlags,
	],
	key: {
		key: 'V',
		label: 'change values and upgrade',
		hint: 'upgrade',
		opens: {
			kind: 'prompt',
			alwaysAsk: true,
			title: release => `Upgrade ${release} with which values?`,
			help:
				'KEY=VALUE sets a value, KEY- removes one, and @6 restores those lost since revision 6. ' +
				'Type edit to open $EDITOR, or retry to change nothing.',
			prompt: 'values:',
		},
	},
	group: {
		verb: {base: 'upgrade', progressive: 'upgrading', past: 'upgraded', withPronoun: 'upgrade them'},
		flags: groupFlags,
		forMember: request => request,
		execute: executeUpgrade,
	},
	parse: ({positionals, flags}) => (positionals.length > 0 ? parseAnswer(positionals) : parseUpgradeFlags(flags)),
	plan: planUpgrade,
	execute: executeUpgrade,
	describe: ({force = false}, {name}) => ({
		label: `upgrade${force ? ' (forced)' : ''}`,
		running: `Upgrading ${name}`,
		done: `Upgraded ${name}`,
	}),
	describePlan: ({action, release, from, to}) => ({
		title: action === 'install' ? `Install as revision ${to}` : `Upgrade from revision ${from} to revision ${to}`,
		confirm: `${action} it`,
		helm: {
			step: `run helm ${action}`,
			progress: `Helm is deploying ${release.name}`,
			interruptedState: 'failed or locked, with no automatic recovery',
			interruptedDetail: 'the new revision will be failed or stay pending, with no automatic recovery',
		},
	}),
	toggles: (request, blockers) => [
		toggleForceConflicts(request, blockers),
		...toggleRecreate(request, blockers),
		...toggleDownloadChart(request, blockers),
	],
};
