import type {Command} from '../command.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/release-named.ts';
import {showReleasePart} from './show.ts';
import {triage} from './triage.ts';

export const status: Command = {
	name: 'status',
	summary: 'Show the status of a release or of one revision',
	usage: ['status NAME', 'status NAME@REVISION'],
	examples: ['status api -n payments', 'status api --revision 3 -o yaml'],
	notes: [
		'Without a revision this is the same as `triage`, and exits 3 if the release needs attention. With a revision it is the same as `show NAME@REVISION metadata`.',
	],
	flags: [revisionFlag, ...triage.flags],
	outputs: triage.outputs,
	async run(context) {
		const release = resolveReleaseArgument(context, status, {revisions: true});
		if (!release.ok) {
			return context.output.problem(release.problem);
		}

		if (release.value.revision === null) {
			return triage.run(context);
		}

		return context.flags.given('log')
			? context.output.problem({code: 'usage', message: '--log applies to the whole release.', hint: 'Remove the revision or --log.'})
			: showReleasePart({release: release.value, part: 'metadata', reveal: false, all: false}, context);
	},
};
