import type {Problem} from '../../core/problem/problem.ts';

/**
 * Carries an AppError through the Kubernetes client, whose authenticators can only report failure by throwing. The
 * request sender unwraps it.
 */
export class ProblemError extends Error {
	override readonly name = 'AuthenticatorError';
	readonly problem: Problem;

	constructor(problem: Problem) {
		super(problem.message);
		this.problem = problem;
	}
}
