import {fragments} from './fragments.ts';
import {createScanner, type Scanner} from './scan.ts';
import type {Fragment} from './types.ts';

/** Strings that identify the current release or report a successful operation. */
const contextLiterals = {
	success: ['happy helming!', 'status: deployed', 'helm upgrade succeeded', 'helm install succeeded', 'rollback was a success'],
	command: ['helm --', 'helm -n', 'helm upgrade', 'helm install', 'helm rollback', 'helm uninstall', 'helm delete', 'helm test', 'helm status', 'helm history', 'helm_v3 upgrade', 'helm_v3 install', 'helm3 upgrade', 'helm3 install', 'helm3 rollback', 'helm3 uninstall'],
	name: ['does not exist. installing it now', 'upgrading release=', 'installing release=', 'processing release'],
	terraform: ['[id='],
} as const;

type ContextKind = keyof typeof contextLiterals;

const ofFragments = [...new Set(fragments.flatMap(({find}) => find))];
const ofContext = Object.entries(contextLiterals).flatMap(([kind, literals]) => literals.map(literal => [literal, kind as ContextKind] as const));

/** Empty for context literals. */
export const fragmentsOf: ReadonlyArray<readonly Fragment[]> = [...ofFragments.map(literal => fragments.filter(({find}) => find.includes(literal))), ...ofContext.map(() => [])];

/** Null for literals that belong to an error signature. */
export const contextOf: ReadonlyArray<ContextKind | null> = [...ofFragments.map(() => null), ...ofContext.map(([, kind]) => kind)];

/** Finds all error and context literals in a single pass. */
export const scan: Scanner = createScanner([...ofFragments, ...ofContext.map(([literal]) => literal)]);
