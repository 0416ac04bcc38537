import {defineBooleanFlag} from '../../core/command/flags.ts';
import type {ExitCode} from '../../core/problem/problem.ts';
import {joinSafeText, safeText, safeLiteral} from '../../core/text/shown.ts';
import type {ReleaseRecordListing} from '../../ports/ledger-store.ts';
import {listReleases} from '../../use-cases/list-releases.ts';
import type {Command, CommandContext} from '../command.ts';
import type {Output} from '../output/output.ts';
import {checkArgumentCount} from '../parse/words.ts';
import {serializeReleaseList} from './list/json.ts';
import {formatReleaseTable} from './list/table.ts';

const statusFilters: readonly string[] = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'];

/** Exits 0 whenever the releases can be listed, even if some are unhealthy. */
export const listCommand: Command = {
	name: 'list',
	summary: 'List releases, most urgent first (alias: ls)',
	usage: ['list'],
	examples: ['list -A', 'list -n payments --failed --pending -q'],
	notes: [
		'Lists releases of every status. Status filters can be combined, and apply to the latest revision.',
		'The status comes from the labels of the release records. --check and -o wide also decode the latest record of each release.',
	],
	flags: [
		defineBooleanFlag('check', 'Verify the latest record of each release against its labels'),
		defineBooleanFlag('all', 'Show releases of every status (the default)', 'a'),
		...statusFilters.map(status => defineBooleanFlag(status, `Show ${status} releases`)),
		defineBooleanFlag('short', 'Print release names only', 'q'),
	],
	outputs: ['table', 'json', 'wide'],
	async run(context) {
		const positionals = checkArgumentCount(context.positionals, 0, 0, listCommand);
		return positionals.ok ? runList(context) : context.output.problem(positionals.problem);
	},
};

const runList = async ({output, open, format, flags, signal}: CommandContext): Promise<ExitCode> => {
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const {location: place, clock} = session.value;
	const scope = {namespace: place.allNamespaces ? null : place.namespace, check: flags.isSet('check') || format === 'wide'};
	const result = await output.drain(listReleases(session.value, scope, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {rows: allRows, listing} = result.value;
	const statuses = flags.isSet('all') ? [] : statusFilters.filter(status => flags.isSet(status));
	const rows = allRows.filter(({status}) => statuses.length === 0 || statuses.includes(status?.replace(/^pending-.*/v, 'pending') ?? ''));
	const names = flags.isSet('short') ? rows.map(({name}) => output.name(name)) : null;

	if (format === 'json') {
		output.json(names ?? serializeReleaseList(rows, output));
	} else if (names) {
		output.print(joinSafeText(names, safeLiteral('\n')));
	} else {
		const {serverTime: time, serverTimeIsFloor: isLowerBound} = listing;
		output.print(await formatReleaseTable(rows, {
			isWide: format === 'wide', now: {time, isFloor: isLowerBound}, localNow: isLowerBound ? clock.now() : time ?? clock.now(), output,
		}));
	}

	if (rows.length === 0 && allRows.length > 0 && names === null) {
		output.remark(output.line(`No ${statuses.join(' or ')} releases found.`));
	}

	printListWarnings(listing, allRows.length, scope.namespace, output);
	return 0;
};

/** Reports what could not be read, so that a partial list is not mistaken for a complete one. */
const printListWarnings = ({narrowedTo, readErrors: unread}: ReleaseRecordListing, count: number, namespace: string | null, output: Output): void => {
	if (narrowedTo !== null) {
		output.remark(safeText`No permission to list release records in all namespaces; showing only namespace ${output.name(narrowedTo)}.`);
	}

	for (const problem of unread) {
		output.problem(problem);
	}

	if (count === 0) {
		output.remark(namespace === null ? safeText`No releases found.` : safeText`No releases found in namespace ${output.name(namespace)}.`);
	}
};
