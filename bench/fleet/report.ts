import process from 'node:process';
import type {Cost} from './measured.ts';

const size = (bytes: number): string => bytes < 1_000_000 ? `${(bytes / 1000).toFixed(0)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`;

/** Prints each program's usage and its ratio to the first program's. */
export const table = (title: string, costs: ReadonlyMap<string, Cost>): void => {
	const [first] = costs.values();
	const line = (peer: string, cost: Cost): string => {
		const ratio = (key: keyof Cost): string => `(${(cost[key] / first![key]).toFixed(1)}×)`.padStart(9);
		return `  ${peer.padEnd(26)} ${cost.wall.toFixed(3).padStart(7)} s${ratio('wall')} ${cost.cpu.toFixed(2).padStart(7)} s CPU${ratio('cpu')} ${cost.memory.toFixed(0).padStart(6)} MiB${ratio('memory')} ${size(cost.bytes).padStart(9)} received${ratio('bytes')}`;
	};

	process.stdout.write(`\n${title}\n${Array.from(costs, ([peer, cost]) => line(peer, cost)).join('\n')}\n`);
};

/** Time to first rows measured for k9s 0.50.16 with 2,000 releases of 10 revisions. Used when k9s is not installed. */
const k9sRows = 14;

type Figures = {readonly list: ReadonlyMap<string, Cost>; readonly rows: ReadonlyMap<string, Cost>; readonly k9s: Cost | null};

/** Prints each performance target next to the measured result. */
export const judge = ({list, rows, k9s}: Figures): void => {
	const [ours] = list.values();
	const [firstRows] = rows.values();
	const helms = [list.get('helm list -A (3)')!, list.get('helm list -A (4)')!];
	const least = (key: keyof Cost): number => Math.min(...helms.map(cost => cost[key])) / ours![key];
	const bare = ours!.wall / list.get('bare Node program')!.wall;
	const rowsGoal = (k9s?.wall ?? k9sRows) / firstRows!.wall;
	const goal = (text: string, isReached: boolean): string => `  ${isReached ? 'reached' : 'MISSED '}  ${text}`;
	process.stdout.write(`\ntargets\n${[
		goal(`list at least 15× faster than helm list -A: ${least('wall').toFixed(1)}×`, least('wall') >= 15),
		goal(`at least 5× less memory than helm list -A: ${least('memory').toFixed(1)}×`, least('memory') >= 5),
		goal(`within 2× of a bare Node program: ${bare.toFixed(2)}×`, bare <= 2),
		goal(`first rows at least 50× faster than k9s (${k9s === null ? `${k9sRows} s, measured earlier` : 'measured in this run'}): ${rowsGoal.toFixed(1)}×`, rowsGoal >= 50),
	].join('\n')}\n`);
};
