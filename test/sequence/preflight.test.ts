import {assert, expect, it} from 'vitest';
import type {PolicyFlags} from '../../source/config/policy.ts';
import {planAction} from '../../source/actions/registry.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {openCluster, render, renderGroups} from './manifests.ts';

const released = `Resources are ordered by kind.\n      --wait WaitStrategy[=watcher]   'watcher', 'hookOnly' or 'legacy'\n`;
const ordered = released.replace(`'legacy'`, `'ordered'`);
const withTimeout = `${ordered}      --readiness-timeout duration   per batch\n`;
const sequenced = {manifest: renderGroups({db: [], api: ['db']}), body: {sequenced: true}};
const plain = {manifest: render('db')};

const createPlan = async (
	kind: string,
	help: string,
	flags: PolicyFlags = {},
	[target, last]: object[] = [sequenced, sequenced],
) => {
	const {session} = await openCluster(
		[
			{revision: 1, status: 'superseded', ...target},
			{revision: 2, status: 'deployed', ...last, manifest: render('next')},
		],
		[],
	);
	const result = await drainSteps(
		planAction(
			{...session, helm: {...session.helm!, help: async () => help}},
			{kind, to: 1, flags},
			{namespace: 'shop', name: 'web', acknowledge: ['helm-drops-sequence', 'sequence-annotation']},
			new AbortController().signal,
		),
	);
	assert(result.ok);
	return result.value;
};

const plan = async (...options: Parameters<typeof createPlan>) => {
	const {steps, reasons, verdict} = await createPlan(...options);
	return {
		verdict,
		codes: reasons.map(({code}) => code),
		flags: steps
			.flatMap(({command}) => command ?? [])
			.filter(flag => /^--(?:wait|readiness)/v.test(flag))
			.join(' '),
	};
};

it.each([
	[{}, '1m0s'],
	[{timeout: 30}, '0m30s'],
	[{readinessTimeout: 120}, '2m0s'],
	[{readinessTimeout: 900}, '5m0s'],
])('limits the readiness timeout for %j to %s', async (flags, timeout) => {
	expect(await plan('rollback', withTimeout, flags)).toEqual({
		verdict: 'go',
		codes: [],
		flags: `--wait=ordered --readiness-timeout=${timeout}`,
	});
});

it('passes only the flags that the subcommand advertises', async () => {
	expect(await plan('uninstall', ordered)).toMatchObject({codes: [], flags: '--wait=ordered'});
});

it('sequences a rollback only if its target was sequenced', async () => {
	expect(await plan('rollback', withTimeout, {}, [plain, sequenced])).toMatchObject({
		codes: [],
		flags: '--wait=watcher',
	});
});

it('blocks a released Helm from sending the stored annotation, even if acknowledged', async () => {
	expect(await plan('rollback', released)).toEqual({
		verdict: 'stop',
		codes: ['sequence-annotation', 'helm-drops-sequence'],
		flags: '--wait=watcher',
	});
});

it('warns that the order is lost', async () => {
	const warning = {verdict: 'go', codes: ['helm-drops-sequence']};
	expect(await plan('uninstall', released)).toEqual({...warning, flags: ''});
	expect(await plan('uninstall', ordered, {wait: 'legacy'})).toEqual({...warning, flags: '--wait=legacy'});
	expect(await plan('rollback', released, {wait: 'ordered'}, [plain, plain])).toEqual({
		...warning,
		flags: '--wait=watcher',
	});
});

it.each([
	['the latest revision superseded and the new one failed', ordered, sequenced],
	['the release stuck in pending-rollback', ordered, plain],
	['the release stuck in pending-rollback', released, sequenced],
])('predicts that a manifest that cannot be built leaves %s (case %#)', async (effect, help, target) => {
	const manifest = render('old', {}, {apiVersion: 'extensions/v1beta1', kind: 'Ingress'});
	const {reasons} = await createPlan('rollback', help, {}, [{...target, manifest}, sequenced]);
	expect(reasons.map(({message}) => message)).toContainEqual(expect.stringContaining(effect));
});
