import {isTyped} from '../../../drift/next/typed.ts';
import {joinAnd} from '../../../ledger/words.ts';
import {groupOf} from '../../../manifest/address.ts';
import {leavingOf} from '../../../ownership/owner-of.ts';
import type {Stop} from '../../stops/stop.ts';
import type {PlannedObject} from '../../types.ts';
import {handledKey, type UninstallFacts} from '../facts.ts';
import {openFinalizers, type OpenFinalizer} from '../finalizers.ts';

const going = (objects: readonly PlannedObject[]): readonly PlannedObject[] => objects.filter(({change}) => change === 'delete');

const isWorkload = ({kind, apiVersion}: PlannedObject): boolean => groupOf(apiVersion) === 'apps' && ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind);

/** Omits the API group: `Deployment/NAMESPACE/NAME`. */
const workloadOf = ({kind, address}: PlannedObject): string => `${kind}/${address.split('/').slice(1).join('/')}`;

/** Returns the finalizer's likely controllers that have ready pods and will survive the uninstall. */
const handlers = ({controllers}: UninstallFacts, {address}: PlannedObject, {name}: OpenFinalizer, gone: ReadonlySet<string>): readonly string[] => (controllers.get(handledKey(address, name))?.found ?? []).flatMap(({workload, ready}) => ready > 0 && !gone.has(workload) ? [`${workload} (${ready} ready)`] : []);

const controllerWords = ({controllers}: UninstallFacts, {address}: PlannedObject, {name}: OpenFinalizer, gone: ReadonlySet<string>): string => {
	const seen = controllers.get(handledKey(address, name)) ?? null;
	const own = (seen?.found ?? []).filter(({workload}) => gone.has(workload)).map(({workload}) => workload);
	if (own.length > 0) {
		return ` The likely controller, ${joinAnd(own)}, is deleted with the release.`;
	}

	if (seen !== null && seen.found.length > 0) {
		return ` The likely controller, ${joinAnd(seen.found.map(({workload}) => workload))}, has no ready pods.`;
	}

	return seen === null || seen.unread ? ' Could not check whether its controller is running.' : ' No matching controller was found in the cluster.';
};

/** A resource to be deleted, with the finalizers for which no running controller was found. */
type Held = {readonly object: PlannedObject; readonly open: readonly OpenFinalizer[]};

const goneWorkloads = (objects: readonly PlannedObject[]): ReadonlySet<string> => new Set(going(objects).filter(object => isWorkload(object)).map(object => workloadOf(object)));

const held = (facts: UninstallFacts, objects: readonly PlannedObject[]): readonly Held[] => {
	const gone = goneWorkloads(objects);
	return going(objects).flatMap(object => {
		const open = openFinalizers(object.live).filter(finalizer => handlers(facts, object, finalizer, gone).length === 0);
		return open.length === 0 ? [] : [{object, open}];
	});
};

/**
 * Helm deletes custom resources last, after the workloads that may handle their finalizers (verified on Helm 3.22.0 and
 * 4.3.1).
 */
const ownWords = (objects: readonly PlannedObject[], {apiVersion, kind}: PlannedObject): string => {
	const own = going(objects).filter(object => isWorkload(object)).map(object => `${object.kind}/${object.address.split('/').at(-1)!}`);
	return own.length === 0 ? '' : ` Helm deletes this release's ${own.slice(0, 3).join(', ')}${own.length > 3 ? ' …' : ''} ${isTyped(apiVersion, kind) ? 'too' : 'first'}. If the controller runs there, the finalizer will never be removed.`;
};

/**
 * Reports resources that may get stuck terminating because no running controller handles their finalizers. Helm reports
 * success and deletes the release records. With `--wait` it fails but still deletes them (verified on Helm 3 and 4).
 */
export const mayHang = (facts: UninstallFacts, objects: readonly PlannedObject[]): readonly Stop[] => {
	const gone = goneWorkloads(objects);
	return held(facts, objects).map(({object, open}) => {
		const names = joinAnd(open.map(({name}) => name));
		const writers = [...new Set(open.map(({writer}) => writer).filter(writer => writer !== null))];
		const since = leavingOf(object.live);
		return {
			code: 'finalizer-may-hang',
			message: `The resource has finalizer${open.length === 1 ? '' : 's'} ${names}${writers.length === 0 ? '' : `, set by ${joinAnd(writers)}`}. ${since === null ? 'It will stay Terminating' : `It has been terminating since ${since.since} and will remain`} until a controller removes ${open.length === 1 ? 'the finalizer' : 'them'}.${open.map(finalizer => controllerWords(facts, object, finalizer, gone)).filter((words, index, all) => all.indexOf(words) === index).join('')}${ownWords(objects, object)} ${facts.keepHistory ? 'Helm still marks the release uninstalled' : 'Helm still deletes the release records'} and does not retry.`,
			object: object.address,
		};
	});
};

/** Finalizers with a running controller do not block the plan, but the note helps if deletion stalls. */
export const handledNotes = (facts: UninstallFacts, objects: readonly PlannedObject[]): readonly string[] => {
	const gone = goneWorkloads(objects);
	return going(objects).flatMap(object => openFinalizers(object.live).flatMap(finalizer => {
		const running = handlers(facts, object, finalizer, gone);
		return running.length === 0 ? [] : [`${object.address} is deleted once ${finalizer.name} is removed. The likely controller, ${joinAnd(running)}, is running.`];
	}));
};
