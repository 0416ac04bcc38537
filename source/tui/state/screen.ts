import type {Binding} from '../keys/binding.ts';
import type {ReleaseName} from './effect.ts';
import type {LoadState} from './loading.ts';
import type {TonedText} from './model.ts';
import type {ScreenUpdate, ScreenEvent} from './outcome.ts';
import type {UiSettings, ScreenContext} from './surroundings.ts';

export type TabLabel = {readonly digit: string; readonly label: string; readonly current: boolean};

/** A screen's contribution to the header. */
type ScreenHeader = {
	/** Breadcrumbs after the kube context. */
	readonly crumbs: readonly string[];
	readonly title?: TonedText | null;
	/** The request whose progress or age the header shows. */
	readonly loading?: LoadState<unknown>;
};

/** The behavior of a screen as pure functions. The screen registry pairs it with a view. */
export type Screen<State, Model, Input> = {
	/** Creates the initial state from the fields of the screen's `open-<id>` intent. */
	readonly open: (input: Input, settings: UiSettings) => State;
	readonly update: (state: State, event: ScreenEvent, context: ScreenContext) => ScreenUpdate<State>;
	/** Returns the data to render. Every string in it is redacted before the view receives it. */
	readonly select: (state: State, context: ScreenContext) => Model;
	readonly bindings: (state: State) => readonly Binding[];
	readonly helpTitle: (state: State) => string;
	readonly header: (state: State, settings: UiSettings) => ScreenHeader;
	readonly tabs?: (state: State) => readonly TabLabel[];
	/** Explains why the user cannot quit while this screen is writing to the cluster. */
	readonly busyReason?: (state: State) => string | null;
};

export const getReleaseBreadcrumbs = ({namespace, name}: ReleaseName): readonly string[] => namespace === null ? [name] : [namespace, name];
