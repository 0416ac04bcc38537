import type {ComponentType} from 'react';
import type {ViewProperties} from '../components/shown-model.ts';
import {TextScreenView} from '../components/text-view.tsx';
import type {Screen} from '../state/screen.ts';
import type {Ground} from '../state/surroundings.ts';
import {backupsScreen} from './backups/model.ts';
import {BackupsView} from './backups/view.tsx';
import {diffScreen} from './diff/model.ts';
import {groupScreen} from './group/model.ts';
import {objectScreen} from './object/model.ts';
import {pageScreen} from './page/model.ts';
import {PageView} from './page/view.tsx';
import {planScreen} from './plan/model.ts';
import {PlanView} from './plan/view.tsx';
import {releaseScreen} from './release/model.ts';
import {ReleaseView} from './release/view.tsx';
import {releasesScreen} from './releases/model.ts';
import {ReleasesView} from './releases/view.tsx';
import {repairsScreen} from './repairs/model.ts';
import {RepairsView} from './repairs/view.tsx';

const screens = {
	backups: {...backupsScreen, view: BackupsView},
	diff: {...diffScreen, view: TextScreenView},
	group: {...groupScreen, view: PlanView},
	object: {...objectScreen, view: TextScreenView},
	page: {...pageScreen, view: PageView},
	plan: {...planScreen, view: PlanView},
	release: {...releaseScreen, view: ReleaseView},
	releases: {...releasesScreen, view: ReleasesView},
	repairs: {...repairsScreen, view: RepairsView},
};

type ScreenId = keyof typeof screens;
export type ScreenState<Id extends ScreenId = ScreenId> = ReturnType<typeof screens[Id]['open']>;
export type ScreenModel<Id extends ScreenId = ScreenId> = ReturnType<typeof screens[Id]['select']>;
type Input<Id extends ScreenId> = Parameters<typeof screens[Id]['open']>[0];
export type OpenScreenIntent = {[Id in ScreenId]: {readonly kind: `open-${Id}`} & Input<Id>}[ScreenId];

type Entry<Id extends ScreenId> = Screen<ScreenState<Id> & {readonly kind: Id}, ScreenModel<Id> & {readonly kind: Id}, Input<Id>> & {
	readonly view: ComponentType<ViewProperties<ScreenModel<Id>>>;
};

// This annotation makes the compiler check that each entry's id, state, model and view belong together.
const registry: {readonly [Id in ScreenId]: Entry<Id>} = screens;

export const getScreen = <Id extends ScreenId>(id: Id): Entry<Id> => registry[id];

export const openScreen = (intent: OpenScreenIntent, ground: Ground): ScreenState => getScreen(intent.kind.slice('open-'.length) as ScreenId).open(intent, ground);
