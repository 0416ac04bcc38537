import type {Major, Trial} from '../harness/trial.ts';

/** A runbook situation, reproduced with real Helm and kubectl commands. */
export type Incident = {
	/** In kebab case. The recorded scenario is named `NAME-helmMAJOR`. */
	readonly name: string;
	/** The ID of the rule that the incident illustrates, or `none` for a healthy release. */
	readonly situation: string;
	/**
	 * The rule that triage should report first. `none` if the failure leaves no trace in the cluster or is resolved.
	 */
	readonly row: string;
	/** The Helm major versions that can reproduce it. */
	readonly majors: readonly Major[];
	readonly release: string;
	/** The steps, as written to `story.md`. */
	readonly story: readonly string[];
	/** How far the recording advances the clock, so that a lock counts as stale. */
	readonly quietMinutes: number;
	/** Whether the incident is too large to record as a fixture. */
	readonly bulky: boolean;
	/** Whether it requires the built-in test cluster. */
	readonly ownCluster: boolean;
	readonly make: (trial: Trial, major: Major) => Promise<void>;
};

type IncidentOptions = {readonly row: string; readonly story: readonly string[]} & Partial<
	Pick<Incident, 'situation' | 'majors' | 'quietMinutes' | 'bulky' | 'ownCluster'>
>;

/** Defines an incident for a release named `api`, by default for Helm 3 and 4. */
export const incident = (
	name: string,
	options: IncidentOptions,
	make: (trial: Trial, major: Major, release: string) => Promise<void>,
): Incident => ({
	name,
	situation: options.row,
	majors: [3, 4],
	release: 'api',
	quietMinutes: 41,
	bulky: false,
	ownCluster: false,
	...options,
	make: async (trial, major) => make(trial, major, 'api'),
});
