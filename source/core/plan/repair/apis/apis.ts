import {getDeployedRevision} from '../../../ledger/believed.ts';
import {joinWithAnd, formatNumberRanges} from '../../../ledger/words.ts';
import {getRemovedApisForRevision} from '../../../runbook/gone-apis.ts';
import type {Facts} from '../../../runbook/types.ts';
import {createRepairSuggestion} from '../offer.ts';
import type {Fix} from '../types.ts';
import {createBlocker, createBlockedRepair} from '../words.ts';
import {listRevisionsHelmLoads} from './built-next.ts';
import {planInPlaceMigration} from './in-place.ts';
import {planNewRevisionMigration} from './new-revision.ts';

/** Considers only revisions that Helm's next operation has to load. */
const findRevisionsWithRemovedApis = (facts: Facts): readonly number[] => [...new Set(listRevisionsHelmLoads(facts.history).flatMap(({revision}) => revision ?? []))]
	.filter(revision => getRemovedApisForRevision(facts, revision).length > 0);

/** A new revision is enough if only the deployed revision is affected and it is also the latest. */
export const canMigrateInNewRevision = ({history}: Pick<Facts, 'history'>, records: readonly number[]): boolean => {
	const deployedNumber = getDeployedRevision(history)?.revision ?? null;
	return deployedNumber !== null && records.length === 1 && records[0] === deployedNumber && deployedNumber === history.believed.last;
};

/** Migrates stored manifests off API versions that the cluster no longer serves. */
export const removedApisFix: Fix = {
	code: 'apis',
	offers(facts) {
		const records = findRevisionsWithRemovedApis(facts);
		const deployedNumber = getDeployedRevision(facts.history)?.revision ?? null;
		const createsRevision = canMigrateInNewRevision(facts, records);
		return records.length === 0
			? []
			: [createRepairSuggestion(facts, {
				fix: 'apis',
				title: `Migrate ${records.length === 1 ? 'revision' : 'revisions'} ${formatNumberRanges(records)} to supported API versions`,
				risk: 'medium',
				evidence: [...new Set(records.flatMap(revision => getRemovedApisForRevision(facts, revision)))].map(({kind, apiVersion, successor, revisions}) => `The cluster no longer serves ${apiVersion} ${kind}; ${successor === null ? 'it has no replacement' : `${successor.apiVersion} replaces it`}; used in ${revisions.length === 1 ? 'revision' : 'revisions'} ${joinWithAnd(revisions.map(String))}`),
				effect: createsRevision
					? `Revision ${deployedNumber} is superseded by a migrated copy, revision ${(deployedNumber ?? 0) + 1}; with --in-place it is edited instead. No resources are applied.`
					: 'The release records are edited in place, including hooks. No resources are applied.',
				needs: null,
				more: createsRevision ? [] : ['--in-place'],
			})];
	},
	plan(repair) {
		if (repair.served === null) {
			return createBlockedRepair(createBlocker('discovery-failed', 'API discovery failed, so the stored API versions cannot be checked.'));
		}

		return repair.choice.inPlace ? planInPlaceMigration(repair) : planNewRevisionMigration(repair);
	},
};
