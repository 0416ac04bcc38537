import type {ComponentType} from 'react';
import type {ViewProperties} from '../components/span.ts';
import {TextView} from '../components/text-pane.tsx';
import type {UiSettings} from '../state/environment.ts';
import type {Screen} from '../state/screen.ts';
import {backupsScreen} from './backups/model.ts';
import {BackupsView} from './backups/view.ts';
import {changesScreen} from './changes/model.ts';
import {ChangesView} from './changes/view.ts';
import {diffScreen} from './diff/model.ts';
import {eventsScreen} from './events/model.ts';
import {evidenceScreen} from './evidence/model.ts';
import {groupScreen} from './group/model.ts';
import {inputScreen} from './input/model.ts';
import {logsScreen} from './logs/model.ts';
import {resourceScreen} from './object/model.ts';
import {pastedScreen} from './pasted/model.ts';
import {planScreen} from './plan/model.ts';
import {PlanView} from './plan/view.tsx';
import {releaseScreen} from './release/model.ts';
import {RecordView} from './release/record/view.tsx';
import {ReleaseView} from './release/view.tsx';
import {releasesScreen} from './releases/model.ts';
import {ReleasesView} from './releases/view.tsx';
import {repairsScreen} from './repairs/model.ts';
import {RepairsView} from './repairs/view.ts';
import {rulesScreen} from './rules/model.ts';
import {RulesView} from './rules/view.tsx';
import {runbookScreen} from './runbook/model.ts';
import {RunbookView} from './runbook/view.tsx';
import {yamlScreen} from './yaml/model.ts';

const screens = {
	backups: {...backupsScreen, view: BackupsView},
	changes: {...changesScreen, view: ChangesView},
	diff: {...diffScreen, view: TextView},
	events: {...eventsScreen, view: TextView},
	evidence: {...evidenceScreen, view: RunbookView},
	group: {...groupScreen, view: PlanView},
	input: {...inputScreen, view: TextView},
	logs: {...logsScreen, view: TextView},
	object: {...resourceScreen, view: TextView},
	page: {...runbookScreen, view: RunbookView},
	pasted: {...pastedScreen, view: RecordView},
	plan: {...planScreen, view: PlanView},
	release: {...releaseScreen, view: ReleaseView},
	releases: {...releasesScreen, view: ReleasesView},
	repairs: {...repairsScreen, view: RepairsView},
	rules: {...rulesScreen, view: RulesView},
	yaml: {...yamlScreen, view: TextView},
};

type ScreenId = keyof typeof screens;
export type ScreenState<Id extends ScreenId = ScreenId> = ReturnType<(typeof screens)[Id]['open']>;
export type ScreenModel<Id extends ScreenId = ScreenId> = ReturnType<(typeof screens)[Id]['select']>;
type ScreenInput<Id extends ScreenId> = Parameters<(typeof screens)[Id]['open']>[0];
export type OpenScreenIntent = {[Id in ScreenId]: {readonly kind: `open-${Id}`} & ScreenInput<Id>}[ScreenId];

type ScreenEntry<Id extends ScreenId> = Screen<
	ScreenState<Id> & {readonly kind: Id},
	ScreenModel<Id>,
	ScreenInput<Id>
> & {readonly view: ComponentType<ViewProperties<ScreenModel<Id>>>};

// This annotation makes the compiler check that each entry's id, state, model and view belong together.
const screenRegistry: {readonly [Id in ScreenId]: ScreenEntry<Id>} = screens;

export const getScreen = <Id extends ScreenId>(id: Id): ScreenEntry<Id> => screenRegistry[id];

export const openScreen = (intent: OpenScreenIntent, settings: UiSettings): ScreenState =>
	getScreen(intent.kind.slice('open-'.length) as ScreenId).open(intent, settings);
