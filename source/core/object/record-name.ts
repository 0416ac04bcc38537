type RecordName = {readonly release: string; readonly revision: number};

const helmRecordNamePattern = /^sh\.helm\.release\.v1\.(?<release>.+)\.v(?<revision>[1-9]\d{0,14})$/v;
const tillerRecordNamePattern = /^(?<release>.+)\.v(?<revision>[1-9]\d{0,14})$/v;

const matchRecordName = (pattern: RegExp, name: string): RecordName | null => {
	const groups = pattern.exec(name)?.groups;
	return groups === undefined ? null : {release: groups['release']!, revision: Number(groups['revision'])};
};

/**
 * Parses `sh.helm.release.v1.RELEASE.vREVISION`, or returns null. Splits at the last `.v` because a release name can
 * contain one. Helm never writes leading zeros, so `.v07` is rejected.
 */
export const parseRecordName = (name: string): RecordName | null => matchRecordName(helmRecordNamePattern, name);

/** Parses the Helm 2 format `RELEASE.vREVISION`, or returns null. */
export const parseTillerName = (name: string): RecordName | null => matchRecordName(tillerRecordNamePattern, name);
