import type {ProgressStep} from '../../shared/progress.ts';
import type {AppError} from '../../shared/result.ts';
import type {EffectReport} from './effect.ts';

/**
 * The state of an asynchronous read. The previous value is kept during a refresh and after a failed one, so the UI can
 * still display it with its age.
 */
export type LoadState<T> = {
	readonly value: T | null;
	readonly busy: boolean;
	readonly progress: ProgressStep | null;
	readonly problem: AppError | null;
	/** The local time of the last successful load, in milliseconds since the epoch. */
	readonly at: number | null;
};

export const notLoaded: LoadState<never> = {value: null, busy: false, progress: null, problem: null, at: null};

export const applyEffectReport = <T>(loading: LoadState<T>, report: EffectReport<T>, now: number): LoadState<T> => {
	switch (report.kind) {
		case 'started': {
			return {...loading, busy: true, progress: null, problem: null};
		}

		case 'step': {
			return report.step.kind === 'progress'
				? {...loading, progress: report.step}
				: {...loading, value: report.step.value};
		}

		case 'ended': {
			return report.result.ok
				? {value: report.result.value, busy: false, progress: null, problem: null, at: now}
				: {...loading, busy: false, progress: null, problem: report.result.problem};
		}

		case 'stopped':
		case 'refused': {
			return {...loading, busy: false, progress: null};
		}
	}
};
