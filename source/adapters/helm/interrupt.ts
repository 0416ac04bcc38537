import process from 'node:process';

export const signalGracePeriodMs = 10_000;

/** Signals a process group, ignoring one that has already exited. */
const signalGroup = (pid: number, signal: NodeJS.Signals): void => {
	try {
		// Windows has no process groups, and any signal terminates the process at once.
		process.kill(process.platform === 'win32' ? pid : -pid, signal);
	} catch {
		// The process has already exited.
	}
};

/**
 * Sends SIGINT to a detached process, then SIGTERM and SIGKILL after one grace period each.
 * Returns a function that cancels the remaining signals. Call it when the process exits.
 */
export const interruptProcess = (pid: number, gracePeriodMs: number = signalGracePeriodMs): () => void => {
	const timers = [
		setTimeout(signalGroup, gracePeriodMs, pid, 'SIGTERM'),
		setTimeout(signalGroup, 2 * gracePeriodMs, pid, 'SIGKILL'),
	];
	signalGroup(pid, 'SIGINT');
	return () => {
		for (const timer of timers) {
			clearTimeout(timer);
		}
	};
};
