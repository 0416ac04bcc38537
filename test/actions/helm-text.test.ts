import {describe, expect, it} from 'vitest';
import {describeHelmRun} from '../../source/actions/registry.ts';
import {wording} from '../support/wording.ts';
import {buildApplyFacts, buildTestHistory} from './plan/release.ts';
import {buildTestUninstallPlan} from './uninstall/facts.ts';
import {buildRollbackPlan} from './rollback/setup.ts';

const history = buildTestHistory({revision: 1, status: 'superseded'}, {revision: 2, status: 'failed'});

describe('describeHelmRun', () => {
	it('describes the progress and the interrupted state of a rollback and an uninstall', () => {
		const rollback = buildRollbackPlan(buildApplyFacts(history, 1));
		expect([describeHelmRun(rollback).progress, describeHelmRun(rollback).interruptedState]).toEqual([
			wording('revision 1'),
			'locked (pending-rollback)',
		]);
		const uninstall = buildTestUninstallPlan(history);
		expect([describeHelmRun(uninstall).progress, describeHelmRun(uninstall).interruptedState])
			.toMatchInlineSnapshot(`
			[
			  "Helm is uninstalling web",
			  "uninstalling, with some of its resources deleted",
			]
		`);
	});
});
