import type {RollbackFacts} from '../facts.ts';
import {checkManifestSyntax, checkKindsServed, type ManifestGroup} from './built-parts.ts';
import type {RollbackCheck} from './stop.ts';

const rollbackLoadFailureEffect = 'Helm cannot load that manifest and would leave the release stuck in pending-rollback';

const listRollbackManifests = ({current, target, hooks, history, to}: RollbackFacts): readonly ManifestGroup[] => [
	{where: `the latest revision (${history.believed.last ?? 'unknown'})`, revision: history.believed.last, documents: current, effect: rollbackLoadFailureEffect},
	{where: `revision ${to}`, revision: to, documents: target, effect: rollbackLoadFailureEffect},
	{where: `the hooks of revision ${to}`, revision: to, documents: hooks, effect: rollbackLoadFailureEffect},
];

/**
 * Helm 3 and 4 write `pending-rollback` first and leave that status if the latest manifest, the target manifest or a
 * hook uses a kind that is not served (verified with a cold discovery cache).
 */
export const checkRollbackKinds: RollbackCheck = facts => checkKindsServed(facts, listRollbackManifests(facts), 'A removed API would leave the release stuck in pending-rollback');

/** An invalid document in either manifest or in a hook also leaves the release locked. */
export const checkRollbackManifests: RollbackCheck = facts => checkManifestSyntax(listRollbackManifests(facts));
