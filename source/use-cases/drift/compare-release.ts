import {ignoreFold} from '../../core/drift/ignore/ignore-fold.ts';
import {ruleUses} from '../../core/drift/ignore/rule-use.ts';
import {summarise} from '../../core/drift/summary.ts';
import type {DriftReport, ObjectDrift} from '../../core/drift/types.ts';
import {unlistedObjects} from '../../core/drift/unlisted.ts';
import type {History} from '../../core/ledger/types.ts';
import type {ManifestObject} from '../../core/manifest/objects.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {Cluster, Discovery, LiveAnswer} from '../../ports/cluster.ts';
import type {Steps} from '../../ports/step.ts';
import type {ReadableRevision} from '../choose-revision.ts';
import {inspectHealth} from '../inspect-health.ts';
import type {Look} from '../look.ts';
import {doing, inside} from '../progress.ts';
import {unreadFor, type Unread} from '../unread.ts';
import {compareOne, desiredFor, unlistedObject, type Ground} from './compare-object.ts';
import {prepareWrites} from './next-writes.ts';
import {readNeighbours} from './read-neighbours.ts';
import {kindsEverStored, readStored} from './read-stored.ts';
import {askServer, type Tried} from './server-method.ts';

/** A session that can read live resources, from either a cluster or a folder. */
type Reading = Look & {readonly cluster: Cluster};

type Input = {readonly history: History; readonly chosen: ReadableRevision; readonly server: boolean};

const whyUnread = (object: ManifestObject, answer: Result<LiveAnswer>): readonly Unread[] => answer.ok ? [] : [unreadFor(object.address, `get ${object.kind}`, answer.problem)];

/** Returns null if a folder has no discovery data. For other backends, failed discovery is an error. */
const discover = async ({cluster, world}: Reading, signal: AbortSignal): Promise<Result<Discovery | null>> => {
	const found = await cluster.discover(signal);
	return found.ok || world !== 'folder' ? found : ok(null);
};

/**
 * Compares a revision with the cluster, finds owned resources that are not in its manifest, and checks their health.
 */
export async function * compareRelease(session: Reading, {history, chosen, server}: Input, signal: AbortSignal): Steps<DriftReport> {
	const {cluster, redactor, place, config: {ignore: ignored}} = session;
	const release = history.release.name;
	const namespace = history.release.namespace ?? place.namespace;
	yield doing('discovering API resources');
	const discovery = await discover(session, signal);
	if (!discovery.ok) {
		return discovery;
	}

	const served = discovery.value?.kinds ?? null;
	yield doing('reading the manifest');
	const {objects, faulty, hooks} = await readStored(session, chosen.release, {namespace, served}, signal);
	const kinds = await kindsEverStored(history);
	yield doing(`reading ${objects.length} live resources`);
	const [answers, neighbours, judge] = await Promise.all([
		cluster.read(objects, signal),
		readNeighbours({
			cluster,
			discovery: discovery.value,
			release,
			namespace,
		}, kinds, signal),
		prepareWrites(session, history, {release, namespace, served}, signal),
	]);
	const triedOf = (object: ManifestObject, index: number): Tried => {
		const answer = answers[index]!;
		return {address: object.address, desired: desiredFor(object, {release, namespace}), live: answer.ok && answer.value.found === 'here' ? answer.value.value : null};
	};

	const asked = server ? yield * askServer(cluster, objects.map((object, index) => triedOf(object, index)), signal) : ok(null);
	if (!asked.ok) {
		return asked;
	}

	const ground: Ground = {
		release,
		namespace,
		surroundings: neighbours.surroundings,
		judge,
		ignore: ignored.rules.length === 0 ? null : ignoreFold(ignored),
		server: asked.value,
	};
	const compared: ObjectDrift[] = [];
	for (const [index, object] of objects.entries()) {
		const answer = answers[index]!;
		if (answer.ok && answer.value.found === 'here') {
			redactor.learnJson(answer.value.value);
		}

		compared.push(compareOne(object, answer, ground));
	}

	for (const object of unlistedObjects(neighbours.marked, new Set([...objects, ...hooks].map(({address}) => address)))) {
		redactor.learnJson(object.live);
		compared.push(unlistedObject(object, ground));
	}

	const health = yield * inside(inspectHealth(session, compared, signal));
	if (!health.ok) {
		return health;
	}

	const judged = compared.map(object => ({...object, health: health.value.health.get(object.address) ?? null}));
	return ok({
		release: {...history.release, revision: chosen.revision.revision},
		method: server ? 'server' : 'local',
		objects: judged,
		summary: summarise(judged),
		rulesFile: ignored.file,
		rules: ruleUses(ignored, judged),
		unknown: [
			...faulty.map(({line, faults}) => ({what: `The document at line ${line} of the stored manifest: ${faults[0]?.message ?? 'it cannot be parsed.'}`, verb: null})),
			...objects.flatMap((object, index) => whyUnread(object, answers[index]!)),
			...neighbours.unread,
			...health.value.unread,
		],
	});
}
