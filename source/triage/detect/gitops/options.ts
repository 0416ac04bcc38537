import {formatHelmRelease} from '../../../gitops/helm-release.ts';
import {describeKustomization} from '../../../gitops/kustomization.ts';
import type {FluxFacts} from '../../../gitops/types.ts';
import {capitalize} from '../../../shared/format.ts';
import {buildKubectlCommand, buildTriageCommand} from '../../recommend/options.ts';
import type {Facts, Option} from '../../types.ts';
import {buildInspection} from '../cause.ts';
import {describeGitChange, type SpecChange} from './spec-changes.ts';

export const buildFluxOption = (
	facts: Facts,
	{helmRelease}: FluxFacts,
	operation: 'suspend' | 'resume' | 'reset',
	effect: string,
): Option => ({
	id: 'flux',
	title: `${capitalize(operation)} ${formatHelmRelease(helmRelease)}`,
	risk: operation === 'suspend' ? 'low' : 'medium',
	...buildTriageCommand(facts, 'flux', [operation]),
	effect,
	undo: operation === 'suspend' ? 'Resume it.' : 'Roll back with --suspend.',
	revision: null,
});

export const buildGitOption = (flux: FluxFacts, title: string, instruction: string): Option => ({
	id: 'upgrade',
	title,
	risk: 'low',
	command: null,
	needs: 'a commit to the source that Flux deploys from',
	effect: [instruction, ...describeKustomization(flux)].join(' '),
	undo: 'Revert the commit.',
	revision: null,
});

export const buildRevertOption = (flux: FluxFacts, changes: readonly SpecChange[]): Option =>
	buildGitOption(
		flux,
		changes.length === 0 ? 'Fix the release in Git' : 'Revert the change in Git',
		describeGitChange(flux, changes),
	);

export const buildControllerCheck = (facts: Facts): Option =>
	buildInspection(
		'Make sure that helm-controller is running',
		buildKubectlCommand(facts, ['get', 'pods', '--all-namespaces', '--selector=app=helm-controller'], null),
		'A restarted helm-controller clears its own lock and continues with the current spec.',
	);
