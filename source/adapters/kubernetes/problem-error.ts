import type {AppError} from '../../core/problem/problem.ts';

/**
 * Carries an AppError through the Kubernetes client, whose authenticators can only report failure by throwing. The
 * request sender unwraps it.
 */
export class AuthenticatorError extends Error {
	override readonly name = 'AuthenticatorError';
	readonly problem: AppError;

	constructor(problem: AppError) {
		super(problem.message);
		this.problem = problem;
	}
}
