export type ReleaseAddress = {readonly namespace: string; readonly name: string};

export const formatReleaseAddress = ({namespace, name}: ReleaseAddress): string => `${namespace}/${name}`;

/** The namespace is empty if the text has no slash. */
export function parseReleaseAddress(address: string): ReleaseAddress {
	const slash = address.indexOf('/');
	return {namespace: address.slice(0, Math.max(slash, 0)), name: address.slice(slash + 1)};
}
