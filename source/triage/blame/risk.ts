/** Ranks changes when there is no error to compare them with. */
import {describeMajorVersion, findMajorVersionChanges} from '../../consequences/major-versions.ts';
import {formatFieldPath, lookupField} from '../../shared/field-path.ts';
import {asMapping} from '../../shared/json.ts';
import {formatResource} from '../causes/cause.ts';
import type {SuspectChange} from '../evidence/field-changes.ts';
import {compareReleaseManifests} from '../revisions.ts';
import type {RankedChange} from './rank.ts';
import {findRename} from './renames.ts';
import {findSlip, isTuning} from './slips.ts';
import {weights} from './weights.ts';

const {risk} = weights;

/** The first pattern that matches `KIND PATH` and the changed text applies. A score of zero is not worth listing. */
const risks: ReadonlyArray<readonly [pattern: RegExp, score: number, reason: string]> = [
	[/^\w+ \S*metadata\.(?:annotations\S*(?:checksum|restartedAt)|labels\S*(?:chart|version))/u, 0, ''],
	[/log.?level|verbos/iu, risk.routine, 'it changes logging'],
	[
		/^(?!Ingress|Service )\w+ \S*metadata\.|\.resources\.requests|Probe\.\w+(?:Seconds|Threshold)|\.description/u,
		risk.routine,
		'it rarely changes behavior',
	],
	[/^\w+ \S*(?:\.volume|subPath)/u, risk.files, 'it changes the files that a container sees'],
	[
		/^(?:Service|Ingress|\w+Route|Gateway|NetworkPolicy|\w+WebhookConfiguration) (?!metadata)|^\w+ \S*\.ports\[/u,
		risk.traffic,
		'it changes where traffic goes',
	],
	[/^\w*Role\w* |^\w+ \S*(?:serviceAccount|ecurityContext)/u, risk.permissions, 'it changes permissions'],
	[/^\w+ \S*(?:\.command|\.args|\.schedule|\.suspend)/u, risk.command, 'it changes what runs'],
	[/^(?:ConfigMap|Secret) |^\w+ \S*\.env/u, risk.configuration, 'it changes configuration'],
	[/^\w+ spec\.replicas/u, risk.replicas, 'it changes how many pods run'],
	[/^\w+ \S*\.image /u, risk.image, 'it changes the program'],
	[/(?:)/u, risk.other, 'it changes the resource'],
];

/** What exists may be in use, whereas nothing depended on what was added. */
function weighPresence({change, edit, path}: SuspectChange): number {
	if (change === 'added' || (edit.before === null && path.length > 0)) {
		return risk.ifAdded;
	}

	return edit.after === null ? risk.ifRemoved : 0;
}

/** Says how a new image, container or workload changes the major version that runs on a claim, or returns null. */
function explainMajorVersion({path, change, documents, releases}: SuspectChange): string | null {
	const isNewContainer = change === 'added' && (path.length === 0 || path.at(-2) === 'containers');
	if (documents.after === null || !(isNewContainer || path.at(-1) === 'image')) {
		return null;
	}

	const earlier =
		documents.before === null
			? compareReleaseManifests(releases.before, releases.after).dropped.map(({document}) => document)
			: [documents.before];
	const workload = asMapping(documents.after.value);
	const container = lookupField(workload, isNewContainer ? path : path.slice(0, -1))?.value;
	const found = findMajorVersionChanges({before: earlier.map(({value}) => asMapping(value)), after: [workload]}).find(
		({after}) => path.length === 0 || after.container === container,
	);
	return found === undefined ? null : `it ${describeMajorVersion(found)}`;
}

function assess(field: SuspectChange): RankedChange {
	const {regression, suspect, path, edit, change} = field;
	const text = `${suspect.resource.kind} ${formatFieldPath(path)} ${edit.line === null ? '' : (edit.after ?? edit.before)}`;
	const [, base, effect] = risks.find(([pattern]) => pattern.test(text))!;
	const prior = base <= risk.routine ? base : base + weighPresence(field);
	const rename = findRename(field);
	const rate = (score: number, reason: string): RankedChange => ({
		...field,
		...(change === 'removed' && rename && {replacement: rename.after}),
		score,
		reason,
		tiedLines: 1,
		confidence: 'cannot-tell',
	});
	if (regression !== undefined) {
		return rate(regression.type === 'edge' ? weights.regression.edge : risk.regression, regression.message);
	}

	const majorVersion = explainMajorVersion(field);
	if (majorVersion !== null) {
		return rate(risk.majorVersion, majorVersion);
	}

	// A rename is listed once, under the old name.
	if (rename !== undefined && change === 'added') {
		return rate(0, '');
	}

	if (rename !== undefined && path.length === 0) {
		return rate(risk.renamedResource, 'it replaces the resource');
	}

	if (path.length === 0) {
		return change === 'added'
			? rate(prior, 'it adds the resource')
			: rate(risk.deletedResource, 'it deletes the resource');
	}

	const slip = base <= risk.routine ? null : findSlip(field);
	if (slip !== null) {
		return rate(weights.slip, slip);
	}

	if (rename !== undefined) {
		return rate(risk.renamedSetting, 'it keeps the value under another name');
	}

	const isTuned = base === risk.configuration && suspect.resource.kind !== 'Secret' && isTuning(field);
	return rate(isTuned ? risk.tunedConfiguration : prior, effect);
}

/** Lists each changed field once, riskiest first. */
export function rankByRisk(fields: readonly SuspectChange[]): readonly RankedChange[] {
	const assessed = fields
		.map(field => assess(field))
		.filter(({score}) => score > 0)
		.toSorted((a, b) => b.score - a.score);
	const byField = Map.groupBy(
		assessed,
		({suspect, path}) => `${formatResource(suspect.resource)} ${formatFieldPath(path)}`,
	);
	return Array.from(byField.values(), lines => ({
		...lines[0]!,
		tiedLines: new Set(lines.map(({edit}) => JSON.stringify(edit))).size,
	}));
}
