/** Tells a fixed password that is hashed with a new salt from a password that is generated again. */
import {shortenAddress} from '../../diff/condense.ts';
import type {ObjectDiff} from '../../diff/types.ts';
import {isOverlappingPath} from '../../drift/server-diff.ts';
import {decodeBase64Text} from '../../redact/plain-values.ts';
import type {LocatedChange} from '../../shared/diff/change.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {isChecksum} from '../plan/overview.ts';
import {getDiffLabel} from './preflight.ts';

/** Matches `$2a$10$` with the salt and hash that follow, which is what `bcrypt` and `htpasswd` print. */
const bcryptPattern = /\$2[aby]\$\d\d\$[\d./A-Za-z]{53}/gu;

const removeSaltedHashes = (text: string): string =>
	text
		.replaceAll(/[\d+/A-Za-z]{80,}={0,2}/gu, token => decodeBase64Text(token) ?? token)
		.replaceAll(bcryptPattern, '<hash>');

const differsOnlyInHashes = ({before, after}: LocatedChange): boolean =>
	typeof before === 'string' && typeof after === 'string' && removeSaltedHashes(before) === removeSaltedHashes(after);

export const hasSaltedHash = (repeated: readonly ObjectDiff[]): boolean =>
	repeated.some(({changes}) => changes.some(change => differsOnlyInHashes(change)));

/** Anything else that is derived from a salted hash may serve as a key. */
const isHashOrChecksum = (change: LocatedChange): boolean => differsOnlyInHashes(change) || isChecksum(change);

/**
 * Removes the differences between two renders that only a salt causes. `unsalted` compares two more renders, whose
 * hash functions have no salt. The hash of a generated password still differs there, and so does its checksum.
 */
export const ignoreSalts = (repeated: readonly ObjectDiff[], unsalted: readonly ObjectDiff[]): readonly ObjectDiff[] =>
	repeated.map(difference => {
		const {address, source, state} = difference;
		const counterparts = unsalted.filter(other => other.address === address && other.source === source);
		const isComparable = (other: ObjectDiff): boolean =>
			other.state === 'equal' || (other.state === 'differs' && other.why === null);
		if (
			state !== 'differs' ||
			counterparts.length === 0 ||
			![difference, ...counterparts].every(other => isComparable(other))
		) {
			return difference;
		}

		const unstable = counterparts.flatMap(other => other.changes);
		const changes = difference.changes.filter(
			change => !isHashOrChecksum(change) || unstable.some(({path}) => isOverlappingPath(path, change.path)),
		);
		return {...difference, changes, state: changes.length === 0 ? 'equal' : 'differs'};
	});

/** `unstable` is the result of `ignoreSalts`. */
export const describeSaltedHashes = (
	repeated: readonly ObjectDiff[],
	unstable: readonly ObjectDiff[],
): readonly string[] =>
	repeated.flatMap((difference, index) => {
		const paths = difference.changes
			.filter(change => differsOnlyInHashes(change) && !unstable[index]!.changes.includes(change))
			.map(({path}) => formatFieldPath(path));
		const message =
			`${shortenAddress(getDiffLabel(difference))} gets a new salt in ${joinWithAnd(paths, 4)} at every render. ` +
			'The hash and any checksum of it change with each upgrade, even if the password does not.';
		return paths.length === 0 ? [] : [message];
	});
