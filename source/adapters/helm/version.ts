type HelmVersion = {readonly version: string; readonly major: number; readonly minor: number};

/**
 * Parses the first version in `helm version` output, such as `v4.3.1`, `v3.22.0+g1a2b3c4` or `v4.2+unreleased`. Returns
 * null if there is none.
 */
export const parseHelmVersion = (text: string): HelmVersion | null => {
	const version = /\bv\d[^\s",\}]*/v.exec(text)?.[0];
	const [major, minor] = (version ?? '').slice(1).split(/[+\-.]/v).map(Number);
	return version === undefined || !Number.isSafeInteger(major) || !Number.isSafeInteger(minor) ? null : {version, major: major!, minor: minor!};
};

/** Helm 3.14 or newer and Helm 4 are supported. Any other version blocks a plan until it is acknowledged. */
export const isSupportedHelmVersion = ({major, minor}: HelmVersion): boolean => (major === 3 && minor >= 14) || major === 4;
