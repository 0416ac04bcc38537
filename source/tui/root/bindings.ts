import {bind, type Binding} from '../keys/binding.ts';
import {getModal} from '../modals/registry.ts';
import {getScreen} from '../screens/registry.ts';
import {topModal, topScreen, type RootState} from './state.ts';

/** Whether an action is currently changing the cluster. */
export const isWriting = ({running}: RootState): boolean => running.some(({mode}) => mode === 'exclusive');

const whyNotQuit = (state: RootState): string => {
	const {state: screen} = topScreen(state);
	return getScreen(screen.kind).busyReason?.(screen) ?? 'an action is running';
};

const everywhere = (state: RootState): readonly Binding[] => [
	bind('palette', {hint: state.screens.length === 1}),
	bind('help', {hint: true}),
	bind('redraw'),
	bind('suspend'),
	bind('stop', {label: state.running.length === 0 ? 'quit' : 'cancel loading; press again to quit'}),
	bind('quit', {hint: state.screens.length === 1, unavailable: isWriting(state) ? whyNotQuit(state) : (state.screens.length === 1 ? null : 'press Escape to return to the release list, then quit')}),
];

const guarded = (binding: Binding, isReadOnly: boolean): Binding => isReadOnly && binding.danger && binding.unavailable === null ? {...binding, unavailable: 'this session was started with --read-only'} : binding;

const answered = (binding: Binding, {world}: RootState['ground']): Binding => world === 'folder' && binding.verb === 'server' ? {...binding, unavailable: 'there is no API server when viewing local files'} : binding;

/** Returns the bindings of the top modal or screen, followed by the global bindings. */
export const bindingsInForce = (state: RootState): readonly Binding[] => {
	const modal = topModal(state);
	const {state: screen} = topScreen(state);
	const own = modal === null ? getScreen(screen.kind).bindings(screen) : getModal(modal.kind).bindings;
	// A modal may accept text input, so only non-printing global keys stay active.
	const outer = modal === null ? everywhere(state) : everywhere(state).filter(({verb}) => ['stop', 'suspend', 'redraw'].includes(verb));
	// Local files are read-only too, but a rollback can still be previewed. The plan itself reports that it cannot run.
	const isReadOnly = state.ground.readOnly && state.ground.world !== 'folder';
	const verbs = new Set(own.map(({verb}) => verb));
	return [...own, ...outer.filter(({verb}) => !verbs.has(verb))].map(binding => answered(guarded(binding, isReadOnly), state.ground));
};
