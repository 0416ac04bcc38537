import {expect, it} from 'vitest';
import {compareDiagnoses} from '../../../source/actions/execute/recheck.ts';
import type {Finding} from '../../../source/triage/types.ts';

const finding = (row: Finding['row'], severity: Finding['severity'] = 'critical'): Finding => ({
	row,
	severity,
	confidence: 'certain',
	title: 'Title.',
	meaning: '',
	evidence: [],
	options: [],
	recommended: null,
	avoid: [],
});
const lock = finding('stale-upgrade-lock');
const healthy = {findings: [], recommended: null, live: {objects: 1, ready: 1, differs: 0, folded: 0, added: 0}};

it.each([
	['resolved', {findings: [finding('unattended-action', 'info')]}, 2],
	['remains', {findings: [finding('wait-timed-out'), lock]}, 2],
	['changed', {findings: [finding('wait-timed-out')]}, 2],
	['pending', {}, 1],
	['unknown', {live: null}, 2],
])('reports the problem as %s after an action', (status, after, ready) => {
	expect(compareDiagnoses([lock], {...healthy, ...after}, {ready, total: 2}).status).toBe(status);
});
