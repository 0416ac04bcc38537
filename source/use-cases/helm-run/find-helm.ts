import type {RollbackFacts} from '../../core/plan/facts.ts';
import type {Session} from '../../ports/session.ts';

/** A missing Helm binary or an unrecognized version becomes a blocker, so planning can continue. */
export const findHelmForPlan = async ({helm}: Pick<Session, 'helm'>, signal: AbortSignal): Promise<Pick<RollbackFacts, 'helm' | 'helmProblem'>> => {
	const found = await helm?.find(signal) ?? null;
	if (found === null) {
		return {helm: null, helmProblem: null};
	}

	return found.ok ? {helm: found.value, helmProblem: null} : {helm: null, helmProblem: found.problem};
};
