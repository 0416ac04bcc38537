import {judgePod} from '../pods/judge-pod.ts';
import type {Judge} from './judge.ts';

export const judgeBarePod: Judge = (object, {now, warnings}) => {
	const {status, reason} = judgePod(object, warnings, now);
	return {status, reason};
};
