/**
 * Every score that blame gives to a change, on one scale. A change starts from a prior, which only orders candidates
 * and stays below `thresholds.likely`. Evidence from the error or the graph is added to it.
 */
import type {Regression} from '../../graph/regressions.ts';

export const thresholds = {
	/** Below this score, a change is only a candidate. */
	likely: 3,
	/** Needs a token from the error. The kind of failure cannot reach it alone. */
	specific: 6,
	/** Changes that score this share of the best one are blamed with it. */
	closeRatio: 0.8,
	/** Lines of a file that score within this margin fit the error equally well. */
	tieMargin: 0.5,
} as const;

/** Decides between the best changes of different timeline entries. Of two that are equal, the later one is blamed. */
export const entryWeights = {
	specific: 2,
	/** The failure began just after it. */
	close: 1.5,
	likely: 1,
	onlyOfKind: 0.5,
	candidate: 0,
	routine: -1.75,
} as const;

export const weights = {
	/** A broken edge comes before any match of words. A lost port or permission may have been unused. */
	regression: {edge: 8, address: 4, mount: 4, permission: 2, port: 2} satisfies Record<Regression['type'], number>,
	/** The detector points at the change. */
	detected: {newContainer: thresholds.specific, field: thresholds.likely},
	/** The error mentions the old or new value. */
	value: {token: 6, quoted: 5.5, plainWord: 4, shiftedArgument: 4, ifUsedElsewhere: -2.5, ifNotInFirstLine: -1},
	/** The error mentions the name of the setting. */
	name: {whole: 5, word: 2.5, wordInContext: 1.5},
	/** The error mentions where the setting is. */
	location: {fileAndLine: 7, line: 4.5, ifNextLine: -2, path: 3, file: 2.5},
	/** The setting can cause this kind of failure. A new image can cause almost anything, so it counts for less. */
	kind: {setting: 3.5, image: 2, perLessSpecificPattern: -1},
	/** Scales the mentions of a change to a server, sidecar or policy. */
	neighborFactor: 0.5,
	/** Scales the prior of a change to another container of the failing pod. */
	sidecarFactor: 0.6,
	/** The prior of a change that looks like a mistake. */
	slip: 2.5,
	/** The prior of an input of a failing container. */
	input: {image: 1.5, changed: 0.75, addedOrResources: 0.5},
	/** The prior of any change, when there is no error to compare it with. */
	risk: {
		majorVersion: 2.9,
		regression: 2.75,
		deletedResource: 2.25,
		renamedResource: 2,
		files: 1.75,
		traffic: 1.75,
		permissions: 1.5,
		command: 1.5,
		replicas: 1.5,
		configuration: 1.25,
		tunedConfiguration: 1.1,
		image: 1,
		renamedSetting: 0.9,
		other: 0.75,
		routine: 0.25,
		ifRemoved: 0.25,
		ifAdded: -0.375,
	},
} as const;
