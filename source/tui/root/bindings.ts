import {bind, type Binding} from '../keys/binding.ts';
import {getModal} from '../modals/registry.ts';
import {getScreen} from '../screens/registry.ts';
import {getTopModal, getTopScreen, type RootState} from './state.ts';

/** Whether an action is currently changing the cluster. */
export const isWriting = ({running}: RootState): boolean => running.some(({mode}) => mode === 'exclusive');

const getQuitDisabledReason = (state: RootState): string => {
	const {state: screen} = getTopScreen(state);
	return getScreen(screen.kind).busyReason?.(screen) ?? 'an action is running';
};

const getGlobalBindings = (state: RootState): readonly Binding[] => [
	bind('palette', {hint: state.screens.length === 1}),
	bind('help', {hint: true}),
	bind('redraw'),
	bind('suspend'),
	bind('stop', {label: state.running.length === 0 ? 'quit' : 'cancel loading; press again to quit'}),
	bind('quit', {hint: state.screens.length === 1, unavailable: isWriting(state) ? getQuitDisabledReason(state) : (state.screens.length === 1 ? null : 'press Escape to return to the release list, then quit')}),
];

const disableIfReadOnly = (binding: Binding, isReadOnly: boolean): Binding => isReadOnly && binding.danger && binding.unavailable === null ? {...binding, unavailable: 'this session was started with --read-only'} : binding;

const disableIfOffline = (binding: Binding, {backend}: RootState['environment']): Binding => backend === 'folder' && binding.verb === 'server' ? {...binding, unavailable: 'there is no API server when viewing local files'} : binding;

/** Returns the bindings of the top modal or screen, followed by the global bindings. */
export const getActiveBindings = (state: RootState): readonly Binding[] => {
	const modal = getTopModal(state);
	const {state: screen} = getTopScreen(state);
	const localBindings = modal === null ? getScreen(screen.kind).bindings(screen) : getModal(modal.kind).bindings;
	// A modal may accept text input, so only non-printing global keys stay active.
	const globalBindings = modal === null ? getGlobalBindings(state) : getGlobalBindings(state).filter(({verb}) => ['stop', 'suspend', 'redraw'].includes(verb));
	// Local files are read-only too, but a rollback can still be previewed. The plan itself reports that it cannot run.
	const isReadOnly = state.environment.readOnly && state.environment.backend !== 'folder';
	const verbs = new Set(localBindings.map(({verb}) => verb));
	return [...localBindings, ...globalBindings.filter(({verb}) => !verbs.has(verb))].map(binding => disableIfOffline(disableIfReadOnly(binding, isReadOnly), state.environment));
};
