/**
 * A recording shows a cluster at one moment. These resources, stored beside the recorded ones, say how it goes on.
 * They are not served by the in-memory cluster.
 */
import type {JsonValue, Mapping} from '../../shared/json.ts';
import type {ScenarioResource} from '../scenario.ts';

export const simulationApiVersion = 'simulation.helm-triage.invalid/v1';

/** What a container does when it starts. The first matching behavior applies. */
export type ContainerBehavior = {
	/** Strings that must all occur in the JSON of the container's spec. */
	readonly match: readonly string[];
	/** Limits the behavior to the pods in the recording, for a problem that does not happen again. */
	readonly transient?: boolean;
	readonly failure?: 'OOMKilled' | 'Error' | 'ImagePullBackOff' | 'Unhealthy';
	readonly startupSeconds?: number;
	/** `{time}`, `{name}` and `{tag}` stand for the line's time, the container's name and its image tag. */
	readonly log?: readonly string[];
	/** Lines that a running container logs over and over. */
	readonly repeat?: readonly string[];
};

/** What Helm rendered for values that no revision has. */
export type RecordedRender = {
	readonly namespace: string;
	readonly name: string;
	/** The revision whose chart was rendered. */
	readonly revision: number;
	/** The `upgrade` flags that produce these values. */
	readonly flags: string;
	readonly config: Mapping;
	readonly manifest: string;
	readonly hooks: JsonValue;
};

/** A `helm upgrade --wait` that was still running at the time of the recording. */
export type RunningUpgrade = {readonly namespace: string; readonly name: string; readonly revision: number};

export type Simulation = {
	readonly behaviors: readonly ContainerBehavior[];
	readonly renders: readonly RecordedRender[];
	readonly runningUpgrades: readonly RunningUpgrade[];
};

export const isSimulationResource = ({apiVersion}: ScenarioResource): boolean => apiVersion === simulationApiVersion;

export const readSimulation = (resources: readonly ScenarioResource[]): Simulation => {
	const parts = resources.filter(isSimulationResource).map(({value}) => value as Partial<Simulation>);
	return {
		behaviors: parts.flatMap(({behaviors = []}) => behaviors),
		renders: parts.flatMap(({renders = []}) => renders),
		runningUpgrades: parts.flatMap(({runningUpgrades = []}) => runningUpgrades),
	};
};
