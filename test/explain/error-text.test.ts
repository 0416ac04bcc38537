import {expect, it} from 'vitest';
import {extractRejectionReason, summarizeError} from '../../source/explain/error-text.ts';

const containers = Array.from({length: 10}, (_, index) => ({Name: `step-${index}`, Resources: {Limits: null}}));
const reject = (value: string) => `spec.template: Invalid value: ${value}: field is immutable`;

it.each([
	['JSON', JSON.stringify({Spec: {containers}})],
	['Go syntax', `core.PodTemplateSpec{${'Container{Name:"main"}, '.repeat(10)}}`],
])('leaves a large rejected value in %s out of a summary, and keeps a small one', (_, value) => {
	const small = reject('{"app":"web"}');
	expect(summarizeError(`${small} && ${reject(value)} && ${small}`)).toBe(`${small} && ${reject('{…}')} && ${small}`);
	expect(extractRejectionReason(reject(value))).toBe('field is immutable');
});
