import {describe, expect, it} from 'vitest';
import type {PlanBlocker} from '../../source/actions/plan/types.ts';
import {getAction} from '../../source/actions/registry.ts';
import {getPlanToggles, type FlowState} from '../../source/tui/screens/plan/state.ts';

const blocker = (code: string, object: string, message: string): PlanBlocker => ({
	code,
	object,
	message,
	acknowledge: null,
	acknowledged: false,
});

const immutable = (name: string) => ({...blocker('refused', name, 'Field is immutable.'), recreate: name});

const findToggle = (request: {kind: string}, verb: string, blockers: readonly PlanBlocker[]) =>
	getAction(request.kind)
		.toggles?.(request, blockers)
		.find(toggle => toggle.verb === verb);

describe.each(['upgrade', 'rollback'])('the recreate key of %s', kind => {
	it('adds every resource that a blocker suggests to those already chosen', () => {
		const request = {kind, recreate: ['job/migrate']};
		const blockers = [immutable('deployment/web.v2'), immutable('service/web')];
		expect(findToggle(request, 'recreate', blockers)?.request).toEqual({
			kind,
			recreate: ['job/migrate', 'deployment/web.v2', 'service/web'],
		});
	});

	it('switches off once nothing more is suggested', () => {
		const request = {kind, recreate: ['deployment/web']};
		expect(findToggle(request, 'recreate', [])?.request).toEqual({kind, recreate: []});
	});

	it('is not offered for a claim, whose blocker suggests no deletion', () => {
		const blockers = [blocker('refused', 'PersistentVolumeClaim/shop/data', 'Spec is immutable.')];
		expect(findToggle({kind}, 'recreate', blockers)).toBeUndefined();
	});
});

it('offers to recreate a resource in the plan of its release, but not in that of a group', () => {
	const listVerbs = (kind: FlowState['kind']) =>
		getPlanToggles({kind, actionRequest: {kind: 'rollback'}} as FlowState, [
			{...immutable('deployment/web'), release: 'shop/web'},
		]).map(({verb}) => verb);
	expect(listVerbs('plan')).toContain('recreate');
	expect(listVerbs('group')).not.toContain('recreate');
});

it.each(['rollback', 'repair'])('offers to suspend Flux for a %s only if Flux blocks it', kind => {
	const flux = blocker('owned-elsewhere', 'flux', 'Flux manages this release.');
	expect(findToggle({kind}, 'flux', [flux])?.request).toEqual({kind, suspend: true});
	expect(findToggle({kind}, 'flux', [{...flux, object: 'argo-cd'}])).toBeUndefined();
});
