import {findSerializedSecretData} from '../redact/dumped-objects.ts';

/**
 * A Secret validation error prints the value after the field name, unless the API server gives one of its standard
 * reasons instead.
 */
const rejectedSecretValuePattern = /\bSecret(?:\.v1)? "[^"]{1,253}" is invalid: (?:data|stringData)[^\s:]{0,300}: (?:Invalid value: )?(?!Forbidden|Too long|Required value|Not found|field is immutable)(?<value>[^\n]{8,2000})/gv;

const stripRejectionReason = (value: string): string => value.replace(/: (?:field is immutable|json: [^\n]*)$/v, '').replaceAll(/^"|"$/gv, '');

/**
 * Finds Secret values leaked by resource dumps and validation errors, so that they can be redacted throughout the log.
 */
export const findSecretsInErrors = (log: string): readonly string[] => [
	...findSerializedSecretData(log).map(({secret}) => secret),
	...log.matchAll(rejectedSecretValuePattern).map(({groups}) => stripRejectionReason(groups!['value']!)),
];
