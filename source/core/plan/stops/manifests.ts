import type {RollbackFacts} from '../facts.ts';
import {faultStops, kindStops, type BuiltPart} from './built-parts.ts';
import type {FindStops} from './stop.ts';

const effect = 'Helm cannot load that manifest and would leave the release stuck in pending-rollback';

const parts = ({current, target, hooks, history, to}: RollbackFacts): readonly BuiltPart[] => [
	{where: `the latest revision (${history.believed.last ?? 'unknown'})`, revision: history.believed.last, documents: current, effect},
	{where: `revision ${to}`, revision: to, documents: target, effect},
	{where: `the hooks of revision ${to}`, revision: to, documents: hooks, effect},
];

/**
 * Helm 3 and 4 write `pending-rollback` first and leave that status if the latest manifest, the target manifest or a
 * hook uses a kind that is not served (verified with a cold discovery cache).
 */
export const kindNotServed: FindStops = facts => kindStops(facts, parts(facts), 'A removed API would leave the release stuck in pending-rollback');

/** An invalid document in either manifest or in a hook also leaves the release locked. */
export const manifestUnreadable: FindStops = facts => faultStops(parts(facts));
