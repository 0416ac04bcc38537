import process from 'node:process';
import type {ProcessUsage} from './measured.ts';

const formatBytes = (bytes: number): string =>
	bytes < 1_000_000 ? `${(bytes / 1000).toFixed(0)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`;

/** Prints each program's usage and its ratio to the first program's. */
export const printUsageTable = (title: string, costs: ReadonlyMap<string, ProcessUsage>): void => {
	const [first] = costs.values();
	const formatLine = (peer: string, cost: ProcessUsage): string => {
		const ratio = (key: keyof ProcessUsage): string => `(${(cost[key] / first![key]).toFixed(1)}×)`.padStart(9);
		return `  ${peer.padEnd(26)} ${cost.wall.toFixed(3).padStart(7)} s${ratio('wall')} ${cost.cpu.toFixed(2).padStart(7)} s CPU${ratio('cpu')} ${cost.memory.toFixed(0).padStart(6)} MiB${ratio('memory')} ${formatBytes(cost.bytes).padStart(9)} received${ratio('bytes')}`;
	};

	process.stdout.write(`\n${title}\n${Array.from(costs, ([peer, cost]) => formatLine(peer, cost)).join('\n')}\n`);
};

/** Time to first rows measured for k9s 0.50.16 with 2,000 releases of 10 revisions. Used when k9s is not installed. */
const k9sFirstRowsSeconds = 14;

type FleetResults = {
	readonly list: ReadonlyMap<string, ProcessUsage>;
	readonly rows: ReadonlyMap<string, ProcessUsage>;
	readonly k9s: ProcessUsage | null;
};

/** Prints each performance target next to the measured result. */
export const printTargets = ({list, rows, k9s}: FleetResults): void => {
	const [triageUsage] = list.values();
	const [firstRows] = rows.values();
	const helmUsages = [list.get('helm list -A (3)')!, list.get('helm list -A (4)')!];
	const computeHelmRatio = (key: keyof ProcessUsage): number =>
		Math.min(...helmUsages.map(cost => cost[key])) / triageUsage![key];
	const baselineRatio = triageUsage!.wall / list.get('bare Node program')!.wall;
	const firstRowsSpeedup = (k9s?.wall ?? k9sFirstRowsSeconds) / firstRows!.wall;
	const formatTarget = (text: string, isReached: boolean): string =>
		`  ${isReached ? 'reached' : 'MISSED '}  ${text}`;
	process.stdout.write(
		`\ntargets\n${[
			formatTarget(
				`list at least 15× faster than helm list -A: ${computeHelmRatio('wall').toFixed(1)}×`,
				computeHelmRatio('wall') >= 15,
			),
			formatTarget(
				`at least 5× less memory than helm list -A: ${computeHelmRatio('memory').toFixed(1)}×`,
				computeHelmRatio('memory') >= 5,
			),
			formatTarget(`within 2× of a bare Node program: ${baselineRatio.toFixed(2)}×`, baselineRatio <= 2),
			formatTarget(
				`first rows at least 50× faster than k9s (${k9s === null ? `${k9sFirstRowsSeconds} s, measured earlier` : 'measured in this run'}): ${firstRowsSpeedup.toFixed(1)}×`,
				firstRowsSpeedup >= 50,
			),
		].join('\n')}\n`,
	);
};
