import {serverSide} from './settle-server-side.ts';
import {threeWay} from './settle-three-way.ts';
import {twoManifests} from './settle-two-manifests.ts';
import type {Settle, Write, WriteContext, WriteMethod} from './types.ts';

/** Selects the merge strategy that Helm uses for an apply method and kind (verified on Helm 3.22.0 and 4.3.1). */
export const settler = (method: WriteMethod, write: Write, context: WriteContext): Settle => method === 'ssa'
	? serverSide(write, context)
	: (context.typed ? threeWay(write, context) : twoManifests(write, context));
