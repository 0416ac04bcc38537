/** Trades memory against pauses on a large cluster. Changing a V8 flag invalidates the compile cache. */
import {getHeapSpaceStatistics, setFlagsFromString} from 'node:v8';

const typingPauseMs = 2000;

/** Both halves of the young generation. Each then holds the garbage of several frames. */
const typingYoungGenerationBytes = 16 * 1024 * 1024;

/** With longer pauses between key presses, garbage collection has time to run between them. */
const maxTypingIntervalMs = 300;

let pauseTimer: NodeJS.Timeout | undefined;
let lastKeyAt = -Infinity;

const setSmallHeapFlags = (): void => {
	setFlagsFromString('--optimize-for-size');
	setFlagsFromString('--semi-space-growth-factor=1');
};

/**
 * V8 reacts to a burst of long-lived objects by growing its heap far beyond their size, and an idle UI never gives that
 * memory back. More frequent collections save about 80 MiB.
 */
export const keepHeapSmall = (): void => {
	setSmallHeapFlags();
	pauseTimer ??= setTimeout(() => {
		setSmallHeapFlags();
		// Undoes the growth that typing allows, which background triage would otherwise use up.
		setFlagsFromString('--heap-growing-percent=10');
	}, typingPauseMs).unref();
};

/** In a small heap, a frame outlives the young generation, and about every fortieth key waits for a full collection. */
export const relaxHeapWhileTyping = (): void => {
	const now = performance.now();
	const intervalMs = now - lastKeyAt;
	lastKeyAt = now;
	if (pauseTimer === undefined || intervalMs > maxTypingIntervalMs) {
		return;
	}

	const youngBytes = getHeapSpaceStatistics().find(space => space.space_name === 'new_space')?.space_size ?? Infinity;
	setFlagsFromString('--no-optimize-for-size');
	setFlagsFromString('--heap-growing-percent=50');
	setFlagsFromString(`--semi-space-growth-factor=${youngBytes < typingYoungGenerationBytes ? 2 : 1}`);
	pauseTimer.refresh();
};
