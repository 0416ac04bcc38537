import {expect, it} from 'vitest';
import {usesLatestTag} from '../../../source/drift/schema/pod-defaults.ts';

it.each([
	['web', true],
	['web:latest', true],
	['registry:5000/web', true],
	['registry:5000/team/web:latest', true],
	['web:latest@sha256:0a', true],
	['', true],
	['web:1.0', false],
	['web:latest-alpine', false],
	['registry:5000/web:1', false],
	['web@sha256:0a', false],
	['registry:5000/web@sha256:0a', false],
	['web:1.0@sha256:0a', false],
])('checks whether image %j uses the latest tag: %j', (image, latest) => {
	expect(usesLatestTag(image)).toBe(latest);
});
