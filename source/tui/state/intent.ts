import type {ActionRequest} from '../../actions/action.ts';
import type {OpenModalIntent} from '../modals/registry.ts';
import type {OpenScreenIntent} from '../screens/registry.ts';
import type {ReleaseName, EffectName} from './effect.ts';

export const releaseTabs = ['decision', 'history', 'live', 'drift', 'record'] as const;

export type ReleaseTab = (typeof releaseTabs)[number];

export const listReleaseTabs = ({standIn}: ReleaseName): readonly ReleaseTab[] =>
	standIn === undefined ? releaseTabs : ['decision', 'live'];

/** The severity of a status message: information, success or error. */
export type FlashTone = 'said' | 'done' | 'wrong';

/** A request from a screen or modal to the root reducer, which owns navigation. */
export type Intent =
	| OpenScreenIntent
	| OpenModalIntent
	| {readonly kind: 'back'}
	| {readonly kind: 'flash'; readonly tone: FlashTone; readonly text: string}
	| {readonly kind: 'copy'; readonly text: string; readonly notice: string; readonly isRevealed?: boolean}
	| {readonly kind: 'stop'; readonly use: EffectName}
	/** Sent by a modal to the screen below it. */
	| {readonly kind: 'answer'; readonly question: string; readonly texts: readonly string[]}
	| {readonly kind: 'filtered'; readonly text: string}
	/** A watch saw these releases change. Only screens that define `watches` reload. */
	| {readonly kind: 'updated'; readonly releases: readonly ReleaseName[]}
	/** An action changed a release, so the screens that display it must reload. */
	| {readonly kind: 'changed'; readonly release: ReleaseName};

export const flash = (text: string, tone: FlashTone = 'said'): Intent => ({kind: 'flash', tone, text});

/** Drops the other fields of a row or a reference, which would be copied to the worker with every effect. */
export const toReleaseName = ({namespace, name, standIn}: ReleaseName): ReleaseName => ({
	namespace,
	name,
	...(standIn && {standIn}),
});

export const openPlanFor = (
	{namespace, name}: ReleaseName,
	actionRequest: ActionRequest,
	clientDeadOverride: LockOverride | null = null,
): Intent => ({kind: 'open-plan', release: {namespace, name}, actionRequest, clientDeadOverride});

export const copyToClipboard = (text: string): Intent => ({
	kind: 'copy',
	text,
	notice: `Sent to the clipboard: ${text}`,
});

/**
 * A prompt with one or more steps. Each answer must equal the step's `expected` value, or be non-empty if that is null.
 */
export type Question = {
	/** Identifies the prompt in the answer event. */
	readonly id: string;
	readonly title: string;
	readonly lines: readonly string[];
	readonly steps: readonly QuestionStep[];
};

/** `instruction` is shown only during its step. */
type QuestionStep = {readonly instruction?: string; readonly prompt: string; readonly expected: string | null};

/**
 * The user's confirmation that the Helm client that wrote a pending revision is dead. It applies only to that revision,
 * because a later one may belong to a running client.
 */
export type LockOverride = {readonly revision: number; readonly reason: string};

export const buildLockOverridePrompt = (release: string, revision: number): Question => ({
	id: 'client-dead',
	title: `Is the Helm client that wrote revision ${revision} of ${release} dead?`,
	lines: [
		'Confirming treats the lock as stale without waiting. A rollback records your reason in the journal.',
		'If the client is still running, it may overwrite your next change.',
	],
	steps: [{prompt: 'How do you know?', expected: null}],
});

export const formatExpiredOverride = ({revision}: LockOverride): string =>
	`The latest revision changed, so your override for revision ${revision} no longer applies.`;
