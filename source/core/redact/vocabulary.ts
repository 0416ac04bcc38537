import {parseWordSet} from './word-list.ts';

/**
 * Well-known values that often appear in Secrets. They are masked in the Secret itself but not elsewhere, because
 * hiding every `localhost` or `password` would make output unreadable.
 */
const wellKnownValues: ReadonlySet<string> = parseWordSet(`
	localhost 127.0.0.1 0.0.0.0 localhost.localdomain password username postgres postgresql rabbitmq database production development disabled internal external standard
	readonly readwrite administrator anonymous required verify-full verify-ca application kubernetes cluster.local svc.cluster.local us-east-1 us-west-2 eu-west-1
	eu-central-1 metadata template deployment configmap ifnotpresent clusterip registry docker.io https://index.docker.io/v1/
`);

export const isWellKnownValue = (value: string): boolean => wellKnownValues.has(value.toLowerCase());
