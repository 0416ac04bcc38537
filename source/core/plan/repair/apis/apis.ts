import {deployedRevision} from '../../../ledger/believed.ts';
import {joinAnd, listNumbers} from '../../../ledger/words.ts';
import {goneApis} from '../../../runbook/gone-apis.ts';
import type {Facts} from '../../../runbook/types.ts';
import {offerOf} from '../offer.ts';
import type {Fix} from '../types.ts';
import {stop, unplanned} from '../words.ts';
import {builtNext} from './built-next.ts';
import {mapInPlace} from './in-place.ts';
import {mapInNewRevision} from './new-revision.ts';

/** Considers only revisions that Helm's next operation has to load. */
const blockedRecords = (facts: Facts): readonly number[] => [...new Set(builtNext(facts.history).flatMap(({revision}) => revision ?? []))]
	.filter(revision => goneApis(facts, revision).length > 0);

/** A new revision is enough if only the deployed revision is affected and it is also the latest. */
export const isMappedAnew = ({history}: Pick<Facts, 'history'>, records: readonly number[]): boolean => {
	const base = deployedRevision(history)?.revision ?? null;
	return base !== null && records.length === 1 && records[0] === base && base === history.believed.last;
};

/** Migrates stored manifests off API versions that the cluster no longer serves. */
export const apis: Fix = {
	code: 'apis',
	offers(facts) {
		const records = blockedRecords(facts);
		const base = deployedRevision(facts.history)?.revision ?? null;
		const isNew = isMappedAnew(facts, records);
		return records.length === 0
			? []
			: [offerOf(facts, {
				fix: 'apis',
				title: `Migrate ${records.length === 1 ? 'revision' : 'revisions'} ${listNumbers(records)} to supported API versions`,
				risk: 'medium',
				evidence: [...new Set(records.flatMap(revision => goneApis(facts, revision)))].map(({kind, apiVersion, successor, revisions}) => `The cluster no longer serves ${apiVersion} ${kind}; ${successor === null ? 'it has no replacement' : `${successor.apiVersion} replaces it`}; used in ${revisions.length === 1 ? 'revision' : 'revisions'} ${joinAnd(revisions.map(String))}`),
				effect: isNew
					? `Revision ${base} is superseded by a migrated copy, revision ${(base ?? 0) + 1}; with --in-place it is edited instead. No resources are applied.`
					: 'The release records are edited in place, including hooks. No resources are applied.',
				needs: null,
				more: isNew ? [] : ['--in-place'],
			})];
	},
	plan(repair) {
		if (repair.served === null) {
			return unplanned(stop('discovery-failed', 'API discovery failed, so the stored API versions cannot be checked.'));
		}

		return repair.choice.inPlace ? mapInPlace(repair) : mapInNewRevision(repair);
	},
};
