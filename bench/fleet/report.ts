import process from 'node:process';
import type {WatchUsage} from './first-rows.ts';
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

type FleetResults = {
	readonly list: ReadonlyMap<string, ProcessUsage>;
	readonly rows: ReadonlyMap<string, ProcessUsage>;
	readonly watching: WatchUsage;
};

const formatTarget = (text: string, isReached: boolean): string => `  ${isReached ? 'reached' : 'MISSED '}  ${text}`;

const formatRatio = (name: string, ratio: number, target: number): string =>
	formatTarget(`${name}: ${ratio.toFixed(1)}× (target ${target}×)`, ratio >= target);

/** Prints each performance target next to the measured result. Ratios are against the better Helm major. */
export const printTargets = ({
	list,
	rows,
	watching: {idleCpuPercent, memory, secondsToLive, triage},
}: FleetResults): void => {
	const [withHealth, withoutHealth] = list.values();
	const [firstRows, k9s] = rows.values();
	const getHelm = (key: keyof ProcessUsage): number =>
		Math.min(list.get('helm list -A (3)')![key], list.get('helm list -A (4)')![key]);
	const baselineRatio = withoutHealth!.wall / list.get('bare Node program')!.wall;
	const lines = [
		formatRatio('list, faster than Helm', getHelm('wall') / withHealth!.wall, 15),
		formatRatio('list --no-health, faster than Helm', getHelm('wall') / withoutHealth!.wall, 25),
		formatRatio('list, less memory than Helm', getHelm('memory') / withHealth!.memory, 5),
		formatTarget(
			`list --no-health within 2× of a bare Node program: ${baselineRatio.toFixed(2)}×`,
			baselineRatio <= 2,
		),
		k9s === undefined
			? '  skipped  first rows against k9s; build it with `npm run cluster -- --build k9s`'
			: formatRatio('first rows, sooner than k9s', k9s.wall / firstRows!.wall, 50),
		formatTarget(`idle CPU under 1% while watching: ${idleCpuPercent.toFixed(2)}%`, idleCpuPercent < 1),
		formatTarget(`peak memory of the UI under 200 MiB: ${memory.toFixed(0)} MiB`, memory < 200),
	];
	process.stdout.write(`\nhealth shown and live after ${secondsToLive.toFixed(2)} s\n`);
	process.stdout.write(`one screen triaged within ${triage.seconds} s, using ${triage.cpu.toFixed(1)} s of CPU\n`);
	process.stdout.write(`\ntargets (set for 2,000 releases × 10 revisions)\n${lines.join('\n')}\n`);
};
