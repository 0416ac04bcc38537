import {helmUnfit, lockNotStale, ownedElsewhere, uninstallMayRun} from '../../stops/others.ts';
import {recordElsewhere} from '../../stops/records.ts';
import type {Stop} from '../../stops/stop.ts';
import type {PlannedObject} from '../../types.ts';
import type {UninstallFacts} from '../facts.ts';
import {mayHang} from './finalizers.ts';
import {hookFailedBefore, hookObjects} from './hooks.ts';
import {kindNotServed, manifestUnreadable} from './manifest.ts';
import {stillNeeded} from './needed.ts';
import {claimsMade, deletesForeign, losesData, unread} from './objects.ts';
import {alreadyUninstalled, badName, helm3DropsApplyMethod, helmDropsSequence, newestUnreadable, withoutInfo} from './records.ts';
import {homeLeaving, rightsMissing} from './rights.ts';

type FindStops = (facts: UninstallFacts, objects: readonly PlannedObject[]) => readonly Stop[];

/** In display order: hard blockers first, then those that the user can acknowledge. */
const all: readonly FindStops[] = [
	badName,
	newestUnreadable,
	recordElsewhere,
	withoutInfo,
	alreadyUninstalled,
	lockNotStale,
	uninstallMayRun,
	ownedElsewhere,
	stillNeeded,
	kindNotServed,
	manifestUnreadable,
	deletesForeign,
	rightsMissing,
	losesData,
	claimsMade,
	mayHang,
	homeLeaving,
	hookFailedBefore,
	hookObjects,
	unread,
	helm3DropsApplyMethod,
	helmDropsSequence,
	helmUnfit,
];

export const uninstallStops: FindStops = (facts, objects) => all.flatMap(find => find(facts, objects));
