import type {ChartLocation} from '../../helm/types.ts';
import type {ValuesCheck} from '../../values/collect.ts';
import type {Outcome} from '../../values/experiment.ts';
import type {RenderedChange} from '../../values/fields.ts';

type RenderedValues = ValuesCheck & {
	/** The fields that each value sets, for the values that the latest revision changed. */
	readonly fieldsByKey: ReadonlyMap<string, readonly RenderedChange[]>;
	/** What the suggested upgrades would change, by their space-separated value flags. */
	readonly trials: ReadonlyMap<string, Outcome>;
	/** Where Helm has a chart with the release's name and version. Searched only if an upgrade may need subcharts. */
	readonly chartLocation?: ChartLocation | undefined;
};

/** Absent until the chart has been rendered. The detectors then use the static check. */
export type ValuesSubjectFacts = {readonly values?: RenderedValues};
