import type {Session} from '../ports/session.ts';
import type {Output} from './output/output.ts';

/**
Prints what was stripped from, or skipped in, the files of `--from` the first time that they are listed.
`includeErrors` is false for a command that reports unreadable files itself.
*/
export const withInputNotes = (session: Session, output: Output, includeErrors: boolean): Session => {
	if (session.backend !== 'folder') {
		return session;
	}

	let isReported = false;
	return {
		...session,
		store: {
			...session.store,
			async * list(scope, signal) {
				const listing = yield * session.store.list(scope, signal);
				if (listing.ok && !isReported) {
					isReported = true;
					const {notes = [], readErrors} = listing.value;
					for (const note of [...notes, ...includeErrors ? readErrors.map(({message}) => message) : []]) {
						output.remark(output.line(note));
					}
				}

				return listing;
			},
		},
	};
};
