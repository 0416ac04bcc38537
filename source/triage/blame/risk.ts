/** Ranks the changes of the last upgrade when there is no error to compare them with. */
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatResource} from '../causes/cause.ts';
import {listBreakingChanges, listAllChanges} from './breaking-changes.ts';
import {describeRevisionChanges} from './describe.ts';
import type {FieldChange} from './field-changes.ts';
import type {RankedChange} from './rank.ts';
import {listRecentRevisions} from './search.ts';
import {findSlip, isTuning} from './slips.ts';
import type {Facts, Change} from '../types.ts';

const maxListedChanges = 10;
const configurationRisk = 5;

/** The first pattern that matches `KIND PATH` and the changed text applies. A score of zero is not worth listing. */
const risks: ReadonlyArray<readonly [pattern: RegExp, score: number, reason: string]> = [
	[/checksum|restartedAt|template\.metadata\.labels\S*(?:chart|version)/u, 0, ''],
	[/log.?level|verbos/iu, 1, 'it changes logging'],
	[
		/^(?!Ingress|Service )\w+ \S*metadata\.|\.resources\.requests|Probe\.\w+(?:Seconds|Threshold)|\.description/u,
		1,
		'it rarely changes behavior',
	],
	[/^\w+ \S*(?:\.volume|subPath)/u, 7, 'it changes the files that a container sees'],
	[
		/^(?:Service|Ingress|\w+Route|Gateway|NetworkPolicy|\w+WebhookConfiguration) (?!metadata)/u,
		7,
		'it changes where traffic goes',
	],
	[/^\w*Role\w* |^\w+ \S*(?:serviceAccount|ecurityContext)/u, 6, 'it changes permissions'],
	[/^\w+ \S*(?:\.command|\.args|\.schedule|\.suspend)/u, 6, 'it changes what runs'],
	[/^(?:ConfigMap|Secret) |^\w+ \S*\.env/u, configurationRisk, 'it changes configuration'],
	[/^\w+ spec\.replicas/u, 6, 'it changes how many pods run'],
	[/^\w+ \S*\.image /u, 4, 'it changes the program'],
	[/(?:)/u, 3, 'it changes the resource'],
];

function assess(field: FieldChange): RankedChange {
	const {regression, suspect, path, edit, change} = field;
	const text = `${suspect.resource.kind} ${formatFieldPath(path)} ${edit.line === null ? '' : (edit.after ?? edit.before)}`;
	const [, base, risk] = risks.find(([pattern]) => pattern.test(text))!;
	// What exists may be in use, whereas nothing depended on what was added.
	const weight =
		base <= 1
			? 0
			: change === 'added' || (edit.before === null && path.length > 0)
				? -1.5
				: Number(edit.after === null);
	const rate = (score: number, reason: string): RankedChange => ({
		...field,
		score,
		reason,
		tiedLines: 1,
		confidence: 'cannot-tell',
	});
	if (regression !== undefined) {
		return rate(regression.type === 'edge' ? 11 : 10, regression.message);
	}

	if (path.length === 0) {
		return change === 'added' ? rate(base + weight, 'it adds the resource') : rate(8.5, 'it deletes the resource');
	}

	const slip = base <= 1 ? null : findSlip(field);
	// A tuned setting is about as risky as a new image.
	const isRoutine = base === configurationRisk && suspect.resource.kind !== 'Secret' && isTuning(field);
	return slip === null ? rate(base + weight - (isRoutine ? 0.75 : 0), risk) : rate(9, slip);
}

/** Lists what the latest revision changed since the last successful one, riskiest first. */
export function listRiskyChanges(facts: Facts): readonly Change[] {
	const revisions = listRecentRevisions(facts.history);
	const index = revisions.findIndex(({revision}, position) => position > 0 && revision.completed === true);
	const [latest, baseline] = [revisions[0], revisions[index]];
	if (latest === undefined || baseline === undefined) {
		return [];
	}

	const pair = {before: baseline.release, after: latest.release};
	const assessed = [...listBreakingChanges(facts, pair), ...listAllChanges(facts, pair)]
		.map(field => assess(field))
		.filter(({score}) => score > 0)
		.toSorted((a, b) => b.score - a.score);
	const byField = Map.groupBy(
		assessed,
		({suspect, path}) => `${formatResource(suspect.resource)} ${formatFieldPath(path)}`,
	);
	const ranked = [...byField.values()]
		.slice(0, maxListedChanges)
		.map(lines => ({...lines[0]!, tiedLines: new Set(lines.map(({edit}) => JSON.stringify(edit))).size}));
	return ranked.length === 0
		? []
		: describeRevisionChanges(facts, ranked, baseline, revisions.slice(0, index)).changes;
}
