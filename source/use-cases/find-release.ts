import {belongsTo} from '../core/ledger/belongs-to.ts';
import {releaseNameOf} from '../core/ledger/identity.ts';
import {joinAnd} from '../core/ledger/words.ts';
import type {StoredObject} from '../core/object/stored-object.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import {suggest} from '../core/text/suggest.ts';
import type {LedgerListing} from '../ports/ledger-store.ts';
import type {Session} from '../ports/session.ts';
import type {Step} from '../ports/step.ts';
import {inside} from './progress.ts';

/** A release as the user specified it. A null namespace means the current namespace. */
export type ReleaseQuery = {
	readonly namespace: string | null;
	readonly name: string;
};

/** Metadata of a release's records, from a single namespace and storage driver. */
export type FoundRelease = {
	/** Null if namespaces were stripped from a dump. Only the decoded payload has the namespace then. */
	readonly namespace: string | null;
	readonly objects: readonly StoredObject[];
	readonly listing: LedgerListing;
};

type Looking = Pick<Session, 'store' | 'place' | 'world' | 'driver'>;

async function * lookIn({store}: Looking, namespace: string | null, name: string, signal: AbortSignal): AsyncGenerator<Step<never>, Result<LedgerListing>, void> {
	const listed = yield * inside(store.list({namespace, name}, signal));
	return listed.ok ? ok({...listed.value, objects: listed.value.objects.filter(object => belongsTo(object, name))}) : listed;
}

/**
 * A dump can contain both Secrets and ConfigMaps. Unless a driver is specified, prefers Secrets, which are Helm's
 * default.
 */
const ofOneDriver = (objects: readonly StoredObject[], wanted: Looking['driver']): readonly StoredObject[] => {
	const driver = wanted ?? (objects.some(object => object.driver === 'secret') ? 'secret' : objects[0]?.driver);
	return objects.filter(object => object.driver === driver);
};

const shownPlaces = 5;

const noneHint = (world: Looking['world'], namespace: string): string => world === 'folder'
	? `Run helm-triage list to see the releases in this input. kubectl get all omits the Secrets and ConfigMaps that store releases; export them with: kubectl get secrets -l owner=helm -n ${namespace} -o yaml.`
	: 'Run helm-triage list to see all releases. If the release uses another storage driver, set --driver.';

const nowhere = ({name, namespace, world}: {readonly name: string; readonly namespace: string; readonly world: Looking['world']}, elsewhere: Result<LedgerListing>, places: readonly string[]): ReturnType<typeof fail> => {
	if (places.length > 0) {
		const named = places.length > shownPlaces ? [...places.slice(0, shownPlaces), `${places.length - shownPlaces} more`] : places;
		return fail('not-found', `Release ${name} not found in namespace ${namespace}.`, `${places.length === 1 ? 'Namespace' : 'Namespaces'} ${joinAnd(named)} ${places.length === 1 ? 'has' : 'have'} a release with this name. Use ${places[0]}/${name}.`);
	}

	if (elsewhere.ok && elsewhere.value.narrowedTo === null && elsewhere.value.unread.length === 0) {
		return fail('not-found', `Release ${name} not found in namespace ${namespace} or any other namespace.`, noneHint(world, namespace));
	}

	const [unread] = elsewhere.ok ? elsewhere.value.unread : [elsewhere.problem];
	return fail('not-found', `Release ${name} not found in namespace ${namespace}.`, world === 'folder' && unread !== undefined
		? `The release may be in a file that could not be read. ${unread.message}`
		: 'Some namespaces could not be searched. Specify the namespace with -n or as NAMESPACE/NAME.');
};

/**
 * Finds a release's records by metadata, defaulting to the kube context's namespace.
 * In a dump, a query without a namespace also matches a release that exists in exactly one namespace, and a query with
 * a namespace also matches records that have none.
 * Errors: list errors, or `not-found` with the namespaces that do have the release.
 */
export async function * findRelease(session: Looking, {namespace, name}: ReleaseQuery, signal: AbortSignal): AsyncGenerator<Step<never>, Result<FoundRelease>, void> {
	const wanted = namespace ?? session.place.namespace;
	const here = yield * lookIn(session, wanted, name, signal);
	if (!here.ok) {
		return here;
	}

	if (here.value.objects.length > 0) {
		return ok({namespace: wanted, objects: ofOneDriver(here.value.objects, session.driver), listing: here.value});
	}

	const [unread] = here.value.unread;
	if (unread !== undefined && session.world !== 'folder') {
		return {ok: false, problem: unread};
	}

	const anywhere = yield * lookIn(session, null, name, signal);
	if (signal.aborted) {
		return fail('interrupted', `Interrupted while searching for release ${name}.`);
	}

	const objects = anywhere.ok ? anywhere.value.objects : [];
	const places = new Set(objects.map(object => object.namespace)).values().toArray();
	const unplaced = objects.filter(object => object.namespace === null);
	if (anywhere.ok && namespace !== null && session.world === 'folder' && unplaced.length > 0) {
		return ok({namespace: null, objects: ofOneDriver(unplaced, session.driver), listing: anywhere.value});
	}

	if (anywhere.ok && namespace === null && session.world === 'folder' && places.length === 1) {
		return ok({namespace: places[0]!, objects: ofOneDriver(objects, session.driver), listing: anywhere.value});
	}

	const missing = nowhere({name, namespace: wanted, world: session.world}, anywhere, places.filter(place => place !== null && place !== wanted).map(String).toSorted());
	if (places.length > 0) {
		return missing;
	}

	const others = yield * inside(session.store.list({namespace, name: null}, signal));
	const similar = others.ok ? similarReleases(name, wanted, others.value.objects) : [];
	return similar.length === 0 ? missing : fail('not-found', missing.problem.message, `Did you mean ${similar.join(' or ')}? ${missing.problem.hint ?? ''}`);
}

const maxSuggestions = 3;

/** Releases whose names resemble or contain `typed`, those in the current namespace first. */
const similarReleases = (typed: string, currentNamespace: string, objects: readonly StoredObject[]): readonly string[] => {
	const lowercase = typed.toLowerCase();
	const matches = objects
		.map(object => ({namespace: object.namespace, name: releaseNameOf(object) ?? ''}))
		.filter(({name}) => name !== '' && (name.split('-').includes(lowercase) || suggest(lowercase, [name]) !== null))
		.toSorted((a, b) => Number(b.namespace === currentNamespace) - Number(a.namespace === currentNamespace)
			|| Math.abs(a.name.length - typed.length) - Math.abs(b.name.length - typed.length));
	return [...new Set(matches.map(({namespace, name}) => namespace === null ? name : `${namespace}/${name}`))].slice(0, maxSuggestions);
};
