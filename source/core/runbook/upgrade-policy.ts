import {buildUpgradePolicyFlags} from '../command/upgrade-flags.ts';
import type {Facts, Finding} from './types.ts';

/**
 * Adds the flags of the team's policy to each upgrade option. Flags that the option already mentions take precedence.
 */
export const applyUpgradePolicy = (finding: Finding, {policies, helm}: Pick<Facts, 'policies' | 'helm'>): Finding => {
	const policy = buildUpgradePolicyFlags(policies.upgrade, helm.known ? helm.value : null);
	if (policy === null) {
		return finding;
	}

	return {
		...finding,
		options: finding.options.map(option => {
			const needs = option.needs ?? '';
			const flags = policy.flags.filter(flag => !needs.includes(flag.split('=', 1)[0]!));
			const notes = [...flags.length === 0 ? [] : [`your policy adds ${flags.join(' ')} (${policy.sources.join('; ')})`], ...policy.notes];
			return option.id === 'upgrade' && notes.length > 0 ? {...option, needs: [...needs === '' ? [] : [needs], ...notes].join('; ')} : option;
		}),
	};
};
