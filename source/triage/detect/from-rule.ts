import type {Rule} from '../types.ts';
import {createReleaseCause} from './cause.ts';
import type {Detector} from './types.ts';

/** Adapts a rule that builds its own finding. */
export const fromRule =
	({evaluate}: Pick<Rule, 'evaluate'>): Detector =>
	facts => {
		const finding = evaluate!(facts);
		if (finding === null) {
			return [];
		}

		const {row, title, options, ...rest} = finding;
		return [createReleaseCause(facts, {...rest, rule: row, summary: title.replace(/\.$/v, ''), fixes: options})];
	};
