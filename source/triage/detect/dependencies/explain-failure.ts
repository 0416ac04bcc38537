import {createCause} from '../../causes/cause.ts';
import {shortenError} from '../pods/crash-output.ts';
import type {Cause} from '../../causes/types.ts';

export const quoteError = ({error}: Cause): string => shortenError(error?.text.split('\n')[0] ?? '');

/** Reports the deeper cause of a workload's failure, which becomes its evidence. */
export const explainFailure = (
	{rule, resource, reason, impact}: Cause,
	cause: Pick<Cause, 'code' | 'summary'> & Partial<Cause>,
): Cause => createCause({rule, resource, reason, impact, confidence: 'likely', explains: [resource], ...cause});
