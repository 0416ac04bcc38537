import {evaluatePod} from '../pods/judge-pod.ts';
import type {KindEvaluator} from './judge.ts';

export const evaluateStandalonePod: KindEvaluator = (object, {now, warnings}) => {
	const {status, reason} = evaluatePod(object, warnings, now);
	return {status, reason};
};
