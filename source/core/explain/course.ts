import {aboutOfCommand, aboutOfLine, addressBelow, releaseOfAddress} from './context.ts';
import type {Fault} from './judge-text.ts';
import type {Message} from './message.ts';
import type {Pieces} from './pieces.ts';
import type {Hit} from './scan.ts';
import type {About, Piece} from './types.ts';
import {contextOf} from './vocabulary.ts';

/** Terraform prints the resource address within this many lines after an error. */
const below = 8;

const mostCommands = 1000;

/** Uses the non-error lines of a log to track the current release and the last successful operation. */
export type Course = {
	/** Records a matched command, progress line or success message. */
	readonly learn: (pieces: Pieces, hit: Hit) => void;
	/** Fills in the missing release and namespace of an error from the surrounding log. */
	readonly complete: (fault: Fault, about: About | null) => Fault;
	/**
	 * Infers the release of a message from the Terraform address below it, its structured fields or the preceding Helm
	 * command.
	 */
	readonly aboutAt: (pieces: Pieces, message: Message) => About | null;
	/** The segment index of the last success message, or null if there is none. */
	readonly succeeded: () => number | null;
};

/** `to` is exclusive. */
const range = (pieces: Pieces, from: number, to: number): readonly Piece[] => Array.from({length: to - from}, (_, index) => pieces.at(from + index)).filter(piece => piece !== undefined);

/** A command can span several lines. */
const commandLines = 4;

export const createCourse = (): Course => {
	const named: Array<{readonly piece: number; readonly about: About}> = [];
	const addresses = new Map<string, string>();
	let succeeded: number | null = null;

	const remember = (piece: number, about: About | null): void => {
		if (about === null) {
			return;
		}

		named.push({piece, about});
		named.splice(0, named.length - mostCommands);
	};

	const namespaceOf = (release: string): string | null => named.findLast(({about}) => about.release === release && about.namespace !== null)?.about.namespace ?? null;

	return {
		learn(pieces, {literal, from: {piece}}) {
			const [first = '', ...rest] = range(pieces, piece, piece + commandLines).map(({text}) => text);
			switch (contextOf[literal]!) {
				case 'success': {
					succeeded = piece;
					break;
				}

				case 'terraform': {
					const found = releaseOfAddress(first);
					if (found !== null) {
						addresses.set(...found);
					}

					break;
				}

				case 'command': {
					remember(piece, aboutOfCommand([first, ...rest].join(' ')));
					break;
				}

				case 'name': {
					remember(piece, aboutOfLine(first));
				}
			}
		},
		complete(fault, about) {
			const release = fault.release ?? about?.release ?? null;
			if (release === null) {
				return {...fault, namespace: fault.namespace ?? about?.namespace ?? null};
			}

			const around = about?.release === release ? about.namespace : null;
			return {...fault, release, namespace: (fault.release === null ? around : null) ?? fault.namespace ?? around ?? namespaceOf(release)};
		},
		aboutAt(pieces, {first, last}) {
			const address = range(pieces, last, last + below).map(({text}) => addressBelow(text)).find(found => found !== null);
			return address === undefined
				? range(pieces, first, last + 1).find(({about}) => about !== null)?.about ?? named.findLast(({piece}) => piece <= first)?.about ?? null
				: {release: addresses.get(address) ?? null, namespace: null};
		},
		succeeded: () => succeeded,
	};
};
