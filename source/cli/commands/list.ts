import {yes} from '../../core/command/flags.ts';
import type {ExitCode} from '../../core/problem/problem.ts';
import {joinShown, shown, words} from '../../core/text/shown.ts';
import type {LedgerListing} from '../../ports/ledger-store.ts';
import {listReleases} from '../../use-cases/list-releases.ts';
import type {Command, Context} from '../command.ts';
import type {Output} from '../output/output.ts';
import {expectWords} from '../parse/words.ts';
import {listJson} from './list/json.ts';
import {listTable} from './list/table.ts';

const statusFilters: readonly string[] = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'];

/** Exits 0 whenever the releases can be listed, even if some are unhealthy. */
export const list: Command = {
	name: 'list',
	summary: 'List releases, most urgent first (alias: ls)',
	usage: ['list'],
	examples: ['list -A', 'list -n payments --failed --pending -q'],
	notes: [
		'Lists releases of every status. Status filters can be combined, and apply to the latest revision.',
		'The status comes from the labels of the release records. --check and -o wide also decode the latest record of each release.',
	],
	flags: [
		yes('check', 'Verify the latest record of each release against its labels'),
		yes('all', 'Show releases of every status (the default)', 'a'),
		...statusFilters.map(status => yes(status, `Show ${status} releases`)),
		yes('short', 'Print release names only', 'q'),
	],
	outputs: ['table', 'json', 'wide'],
	async run(context) {
		const named = expectWords(context.words, 0, 0, list);
		return named.ok ? listAll(context) : context.output.problem(named.problem);
	},
};

const listAll = async ({output, open, format, flags, signal}: Context): Promise<ExitCode> => {
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const {place, clock} = session.value;
	const scope = {namespace: place.allNamespaces ? null : place.namespace, check: flags.yes('check') || format === 'wide'};
	const result = await output.drain(listReleases(session.value, scope, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {rows: allRows, listing} = result.value;
	const statuses = flags.yes('all') ? [] : statusFilters.filter(status => flags.yes(status));
	const rows = allRows.filter(({status}) => statuses.length === 0 || statuses.includes(status?.replace(/^pending-.*/v, 'pending') ?? ''));
	const names = flags.yes('short') ? rows.map(({name}) => output.name(name)) : null;

	if (format === 'json') {
		output.json(names ?? listJson(rows, output));
	} else if (names) {
		output.print(joinShown(names, words('\n')));
	} else {
		const {serverTime: time, serverTimeIsFloor: isFloor} = listing;
		output.print(await listTable(rows, {
			isWide: format === 'wide', now: {time, isFloor}, today: isFloor ? clock.now() : time ?? clock.now(), output,
		}));
	}

	if (rows.length === 0 && allRows.length > 0 && names === null) {
		output.remark(output.line(`No ${statuses.join(' or ')} releases found.`));
	}

	remarks(listing, allRows.length, scope.namespace, output);
	return 0;
};

/** Reports what could not be read, so that a partial list is not mistaken for a complete one. */
const remarks = ({narrowedTo, unread}: LedgerListing, count: number, namespace: string | null, output: Output): void => {
	if (narrowedTo !== null) {
		output.remark(shown`No permission to list release records in all namespaces; showing only namespace ${output.name(narrowedTo)}.`);
	}

	for (const problem of unread) {
		output.problem(problem);
	}

	if (count === 0) {
		output.remark(namespace === null ? shown`No releases found.` : shown`No releases found in namespace ${output.name(namespace)}.`);
	}
};
