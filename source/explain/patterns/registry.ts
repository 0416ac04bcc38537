import {createLiteralScanner, type LiteralScanner} from '../scan.ts';
import type {ErrorSignature} from '../types.ts';
import {clusterErrorSignatures} from './cluster.ts';
import {controllerErrorSignatures} from './controllers.ts';
import {lockErrorSignatures, operationErrorSignatures} from './operation.ts';
import {ownershipErrorSignatures, resourceErrorSignatures} from './resource.ts';

/** All Helm 3, Helm 4 and API server messages that map to a runbook rule. If two match equally well, the first wins. */
export const errorSignatures: readonly ErrorSignature[] = [
	...clusterErrorSignatures,
	...ownershipErrorSignatures,
	...resourceErrorSignatures,
	...lockErrorSignatures,
	...operationErrorSignatures,
	...controllerErrorSignatures,
];

/** Strings that identify the current release or report a successful operation. */
const contextLiterals = {
	success: [
		'happy helming!',
		'status: deployed',
		'helm upgrade succeeded',
		'helm install succeeded',
		'rollback was a success',
	],
	command: [
		'helm --',
		'helm -n',
		'helm upgrade',
		'helm install',
		'helm rollback',
		'helm uninstall',
		'helm delete',
		'helm test',
		'helm status',
		'helm history',
		'helm_v3 upgrade',
		'helm_v3 install',
		'helm3 upgrade',
		'helm3 install',
		'helm3 rollback',
		'helm3 uninstall',
	],
	name: ['does not exist. installing it now', 'upgrading release=', 'installing release=', 'processing release'],
	terraform: ['[id='],
} as const;

type ContextKind = keyof typeof contextLiterals;

const errorLiterals = [...new Set(errorSignatures.flatMap(({find}) => find))];
const contextLiteralEntries = Object.entries(contextLiterals).flatMap(([kind, literals]) =>
	literals.map(literal => [literal, kind as ContextKind] as const),
);

/** Empty for context literals. */
export const signaturesByLiteralIndex: ReadonlyArray<readonly ErrorSignature[]> = [
	...errorLiterals.map(literal => errorSignatures.filter(({find}) => find.includes(literal))),
	...contextLiteralEntries.map(() => []),
];

/** Null for literals that belong to an error signature. */
export const contextKindByLiteralIndex: ReadonlyArray<ContextKind | null> = [
	...errorLiterals.map(() => null),
	...contextLiteralEntries.map(([, kind]) => kind),
];

/** Built on first use to shorten start-up. Most commands never search a text for Helm errors. */
let scanner: LiteralScanner | undefined;

/** Finds all error and context literals in a single pass. */
export const scanKnownLiterals: LiteralScanner = texts => {
	scanner ??= createLiteralScanner([...errorLiterals, ...contextLiteralEntries.map(([literal]) => literal)]);
	return scanner(texts);
};
