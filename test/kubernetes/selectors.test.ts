import {describe, expect, it} from 'vitest';
import {parseFieldSelector, parseLabelSelector} from '../../source/kubernetes/selectors.ts';

const object = {
	type: 'Warning',
	count: 3,
	metadata: {
		name: 'api',
		namespace: 'shop',
		labels: {app: 'api', tier: 'front', 'app.kubernetes.io/managed-by': 'Helm', empty: ''},
	},
	involvedObject: {kind: 'Pod', name: 'api-1'},
};

describe('parseLabelSelector', () => {
	it.each([
		[null, true],
		['', true],
		['app=api', true],
		['app==api', true],
		['app = api', true],
		['app=web', false],
		['app!=web', true],
		['none!=web', true],
		['app!=api', false],
		['app', true],
		['none', false],
		['!none', true],
		['! app', false],
		['empty=', true],
		['none=', false],
		['app in (api, web)', true],
		['app in (web)', false],
		['app notin (web,db)', true],
		['none notin (web)', true],
		['app notin (api)', false],
		['none in (web)', false],
		['app in (api,web),tier=front,!none', true],
		['app in (api,web),tier=back', false],
		['app.kubernetes.io/managed-by=Helm', true],
	])('evaluates %s to %s', (selector, selected) => {
		expect(parseLabelSelector(selector)!(object)).toBe(selected);
	});

	it('matches an absent label only with a negated selector', () => {
		expect(parseLabelSelector('app')!({})).toBe(false);
		expect(parseLabelSelector('!app')!({metadata: {}})).toBe(true);
		expect(parseLabelSelector('constructor')!(object)).toBe(false);
	});

	it.each(['a=b=c', 'a in (b', '=b', 'a b', 'a in b'])('rejects %s', selector => {
		expect(parseLabelSelector(selector)).toBeNull();
	});
});

describe('parseFieldSelector', () => {
	it.each([
		[null, true],
		['metadata.name=api', true],
		['metadata.name==api,type!=Normal', true],
		['metadata.name=web', false],
		['involvedObject.name=api-1,involvedObject.kind=Pod', true],
		['involvedObject.uid=', true],
		['involvedObject.uid=x', false],
		['none.name!=x', true],
		['count=3', true],
	])('evaluates %s to %s', (selector, selected) => {
		expect(parseFieldSelector(selector)!(object)).toBe(selected);
	});

	it('rejects a field without a value', () => {
		expect(parseFieldSelector('metadata.name')).toBeNull();
	});
});
