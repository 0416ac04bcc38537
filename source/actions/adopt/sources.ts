import {explainLogFile} from '../../explain/collect.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {formatResourceAddress, listKnownKinds} from '../../manifest/address.ts';
import {isHook, readManifestDocuments, resolveManifestObjects} from '../../manifest/objects.ts';
import {maxInputBytes} from '../../release/input/parse-input.ts';
import {hasGzipMagic} from '../../release/record/gzip.ts';
import type {Session} from '../../session/types.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount} from '../../shared/format.ts';
import {createProgressStep, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {decodeTextFile} from '../../shared/read-input.ts';
import {fail, ok} from '../../shared/result.ts';

/**
 * A resource as the user specified it. `name` is set if it is fully resolved. Resources from a manifest are optional,
 * because they may not exist yet.
 */
export type RequestedResource = {readonly text: string; readonly name: ObjectName | null; readonly isOptional: boolean};

/** The requested resources from all sources, with notes about anything that was skipped. */
export type AdoptSources = {readonly wanted: readonly RequestedResource[]; readonly remarks: readonly string[]};

/** Resources can come from arguments, `helm template` output or a log. The path `-` means standard input. */
export type AdoptSourceOptions = {
	readonly objects: readonly string[];
	readonly manifest: string | null;
	readonly log: string | null;
	/** The release that will own the resources. */
	readonly release: string;
	/** The default namespace for namespaced resources. */
	readonly namespace: string;
};

const isFromCrdsDirectory = (source: string | null): boolean => source?.split('/').includes('crds') === true;

async function* readResourcesFromManifest(
	{files, cluster, redactor}: Session,
	path: string,
	namespace: string,
	signal: AbortSignal,
): AsyncTask<AdoptSources> {
	yield createProgressStep(`reading ${path === '-' ? 'standard input' : path}`);
	const read = await files.readInput(path, maxInputBytes, signal);
	if (!read.ok) {
		return read;
	}

	const text = decodeTextFile(read.value);
	if (text === null) {
		return fail(
			'input-unreadable',
			`${path} is ${hasGzipMagic(read.value) ? 'compressed' : 'binary'}, not a manifest.`,
			'Pass the output of `helm template`.',
		);
	}

	const documents = await readManifestDocuments(text, signal);
	const invalidDocument = documents.find(({content}) => content === 'invalid');
	if (invalidDocument !== undefined) {
		const [parseError] = invalidDocument.errors;
		return fail(
			'input-unreadable',
			`${path === '-' ? 'Standard input' : path} is not a valid manifest: ` +
				`${parseError?.message.replace(/\.$/u, '') ?? 'a document cannot be parsed'} (line ` +
				`${parseError?.line ?? invalidDocument.line}).`,
			'Pass the complete output of `helm template`.',
		);
	}

	const discovery = await cluster?.discover(signal);
	const served = discovery?.ok === true ? discovery.value.kinds : null;
	const objects = resolveManifestObjects(documents, namespace, listKnownKinds(documents, served));
	if (objects.length === 0) {
		return fail(
			'input-unreadable',
			`${path === '-' ? 'Standard input' : path} contains no resources.`,
			'Pass the output of `helm template`.',
		);
	}

	redactor.learnJson(documents.map(({value}) => value));
	const hooks = objects.filter(({document}) => isHook(document));
	const crds = objects.filter(({document}) => !isHook(document) && isFromCrdsDirectory(document.source));
	const adoptable = objects.filter(object => !hooks.includes(object) && !crds.includes(object));
	return ok({
		wanted: adoptable.map(({document: _, address, ...name}) => ({text: address, name, isOptional: true})),
		remarks: compact([
			hooks.length > 0 &&
				`Skipped ${formatCount(hooks.length, 'hook')} in the manifest: releases do not own hooks.`,
			crds.length > 0 &&
				`Skipped ${formatCount(crds.length, 'resource')} from crds/: releases do not own resources in that directory.`,
		]),
	});
}

/** Extracts the expected release name from Helm's ownership error, if present. Verified on Helm 3.22.0 and 4.3.1. */
const parseExpectedReleaseName = (text: string): string | null =>
	/release-name\\?" ?must (?:be set to|equal) \\?"(?<name>[^"\\]+)/u.exec(text.replaceAll(/\s+/gu, ' '))?.groups?.[
		'name'
	] ??
	/key \\?"meta\.helm\.sh\/release-name\\?": must (?:be set to|equal) \\?"(?<name>[^"\\]+)/u.exec(
		text.replaceAll(/\s+/gu, ' '),
	)?.groups?.['name'] ??
	null;

async function* readResourcesFromLog(
	session: Session,
	path: string,
	release: string,
	signal: AbortSignal,
): AsyncTask<AdoptSources> {
	const explained = yield* forwardProgress(explainLogFile(session, {path, call: `adopt ${release} --log -`}, signal));
	if (!explained.ok) {
		return explained;
	}

	const ownershipErrors = explained.value.findings.filter(
		({row: ruleId, object}) => ruleId === 'ownership-refused' && object !== null,
	);
	const otherReleases = ownershipErrors
		.map(({text}) => parseExpectedReleaseName(text))
		.filter(name => name !== null && name !== release);
	if (ownershipErrors.length === 0) {
		return fail(
			'input-unreadable',
			`${path === '-' ? 'The log' : path} contains no "invalid ownership metadata" error that names a resource.`,
			'Run helm-triage explain to diagnose other errors in the log.',
		);
	}

	if (otherReleases.length > 0) {
		return fail(
			'usage',
			`The log is about release ${otherReleases[0]}, not ${release}.`,
			`To adopt the resources into that release, run: helm-triage adopt ${otherReleases[0]} --log ${path}.`,
		);
	}

	return ok({
		wanted: ownershipErrors.map(({object}) => ({
			text: formatResourceAddress(object!),
			name: null,
			isOptional: false,
		})),
		remarks: [
			'Helm reports only the first ownership conflict, so there may be more. ' +
				'Pass `helm template` output to --manifest to find them all.',
		],
	});
}

/**
 * Collects the resources to adopt or disown. Each file is read only once, because standard input cannot be reread.
 * Errors: file read errors, `input-unreadable` if a file names no resources, and `usage` if the log is about another
 * release.
 */
export async function* readAdoptSources(
	session: Session,
	{objects, manifest, log, release, namespace}: AdoptSourceOptions,
	signal: AbortSignal,
): AsyncTask<AdoptSources> {
	const none = ok<AdoptSources>({wanted: [], remarks: []});
	const fromManifest =
		manifest === null
			? none
			: yield* forwardProgress(readResourcesFromManifest(session, manifest, namespace, signal));
	if (!fromManifest.ok) {
		return fromManifest;
	}

	const fromLog = log === null ? none : yield* forwardProgress(readResourcesFromLog(session, log, release, signal));
	return fromLog.ok
		? ok({
				wanted: [
					...objects.map(text => ({text, name: null, isOptional: false})),
					...fromLog.value.wanted,
					...fromManifest.value.wanted,
				],
				remarks: [...fromLog.value.remarks, ...fromManifest.value.remarks],
			})
		: fromLog;
}
