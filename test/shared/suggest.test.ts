import {describe, expect, it} from 'vitest';
import {suggestClosestMatch} from '../../source/shared/suggest.ts';

const commands = ['list', 'history', 'show', 'triage', 'rollback', 'decode', 'runbook'];

it("suggests --context for Helm's --kube-context", () => {
	expect(suggestClosestMatch('kube-context', ['kubeconfig', 'context'])).toBe('context');
});

describe('suggestClosestMatch', () => {
	it.each([
		['lsit', 'list'],
		['histroy', 'history'],
		['hist', 'history'],
		['rolback', 'rollback'],
		['decoed', 'decode'],
		['ls', 'list'],
	])('corrects %s to %s', (word, expected) => {
		expect(suggestClosestMatch(word, commands)).toBe(expected);
	});

	it.each(['upgrade', 'x', '', 'payments', 'a'.repeat(1000)])('suggests nothing for %j', word => {
		expect(suggestClosestMatch(word, commands)).toBeNull();
	});
});
