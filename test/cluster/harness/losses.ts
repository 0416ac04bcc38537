/** Compares the objects before and after an action with what its plan named and its backup holds. */
import {Buffer} from 'node:buffer';
import {gunzipSync} from 'node:zlib';
import type {LiveObject} from './object-history.ts';

export type ActionRecord = {
	/** The lines of the journal that name what the plan destroys. */
	readonly named: readonly string[];
	readonly isAcknowledged: boolean;
	/** Null if the test ran the plan's Helm command itself, which makes no backup. */
	readonly backup: readonly LiveObject[] | null;
};

const formatAddress = ({apiVersion, kind, metadata: {namespace, name}}: LiveObject): string =>
	[[kind, ...apiVersion.split('/').slice(0, -1)].join('.'), namespace, name].filter(Boolean).join('/');

const isReleaseRecord = ({metadata}: LiveObject): boolean => metadata.labels?.['owner'] === 'helm';

const isOwnedBy = ({metadata}: LiveObject, ...kinds: readonly string[]): boolean =>
	metadata.ownerReferences?.some(({kind}) => kinds.includes(kind)) === true;

/** Controllers replace these from a template, or create them in every namespace. */
const isRegenerated = (object: LiveObject): boolean =>
	(object.kind === 'Pod' && object.metadata.ownerReferences !== undefined) ||
	isOwnedBy(object, 'CronJob') ||
	/^(?:ServiceAccount\/.*\/default|ConfigMap\/.*\/kube-root-ca\.crt)$/v.test(formatAddress(object));

function readRecord({kind, data}: LiveObject): string {
	const payload = kind === 'Secret' ? Buffer.from(data?.['release'] ?? '', 'base64').toString() : data?.['release'];
	try {
		return gunzipSync(Buffer.from(payload ?? '', 'base64')).toString();
	} catch {
		// Some tests corrupt records.
		return '';
	}
}

function isRecorded(encoded: string, objects: readonly LiveObject[]): boolean {
	const lines = Buffer.from(encoded, 'base64').toString().split('\n');
	return objects
		.filter(object => isReleaseRecord(object))
		.map(record => readRecord(record))
		.some(text => text.includes(encoded) || lines.every(line => text.includes(JSON.stringify(line).slice(1, -1))));
}

const isNamedAsHook = ({kind, metadata}: LiveObject, {named}: ActionRecord): boolean =>
	named.some(line => line.startsWith('Runs hook ') && line.endsWith(` ${kind}/${metadata.name}`));

const findCopy = (object: LiveObject, {backup}: ActionRecord): LiveObject | undefined =>
	backup === null ? object : backup.find(copy => copy.metadata.uid === object.metadata.uid);

function checkDeletion(object: LiveObject, action: ActionRecord): readonly string[] {
	const {named, isAcknowledged} = action;
	const isNamed = named.includes(`Deletes ${formatAddress(object)}`);
	if (object.kind === 'PersistentVolumeClaim') {
		const holdsData = object.spec?.volumeName !== undefined && !isOwnedBy(object, 'Pod');
		return isNamed
			? holdsData && !isAcknowledged
				? ['was deleted without an acknowledgement']
				: []
			: ['was deleted, but not named'];
	}

	const isConfig = ['Secret', 'ConfigMap'].includes(object.kind);
	const isCovered =
		isRegenerated(object) ||
		object.metadata.deletionTimestamp !== undefined ||
		isNamedAsHook(object, action) ||
		(!isConfig && named.includes(`Deletes Namespace/${object.metadata.namespace}`));
	return isCovered && !(isNamed && isConfig)
		? []
		: [
				...(isNamed || isReleaseRecord(object) ? [] : ['was deleted, but not named']),
				...(findCopy(object, action) === undefined ? ['was deleted, but not backed up'] : []),
			];
}

function checkSecretKeys(
	secret: LiveObject,
	before: readonly LiveObject[],
	after: readonly LiveObject[],
	action: ActionRecord,
): readonly string[] {
	const address = formatAddress(secret);
	const current = after.find(object => formatAddress(object) === address);
	const hasLine = (...lines: readonly string[]): boolean => lines.some(line => action.named.includes(line));
	return Object.entries(secret.data ?? {})
		.filter(([key, value]) => value !== '' && current?.data?.[key] !== value)
		.flatMap(([key, value]) => {
			// A token is worthless without its Secret, so naming the deletion is enough.
			const isNamed =
				hasLine(`Loses key ${key} of ${address}`, `Deletes Namespace/${secret.metadata.namespace}`) ||
				((hasLine(`Deletes ${address}`, `Changes key ${key} of ${address}`, `Changes all keys of ${address}`) ||
					isNamedAsHook(secret, action)) &&
					(isRecorded(value, before) || secret.type === 'kubernetes.io/service-account-token'));
			return [
				...(isNamed ? [] : [`lost key ${key}, which was not named`]),
				...(findCopy(secret, action)?.data?.[key] === value
					? []
					: [`lost key ${key}, which was not backed up`]),
			];
		});
}

/** Lists what an action destroyed without saying so or keeping a copy. */
export function findUnannouncedLosses(
	before: readonly LiveObject[],
	after: readonly LiveObject[],
	action: ActionRecord,
): readonly string[] {
	const remaining = new Set(after.map(({metadata}) => metadata.uid));
	return before.flatMap(object =>
		[
			...(remaining.has(object.metadata.uid) ? [] : checkDeletion(object, action)),
			...(object.kind === 'Secret' && !isReleaseRecord(object)
				? checkSecretKeys(object, before, after, action)
				: []),
		].map(problem => `${formatAddress(object)} ${problem}`),
	);
}
