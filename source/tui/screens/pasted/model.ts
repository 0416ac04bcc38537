import type {History} from '../../../release/history/types.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone} from '../../state/model.ts';
import {
	getReleaseBreadcrumbs,
	withIntents,
	type Screen,
	type ScreenEvent,
	type ScreenUpdate,
} from '../../state/screen.ts';
import {clamp} from '../../state/scroll.ts';
import {selectRecord, type RecordModel} from '../release/record/select.ts';
import {initialRecordState, type RecordSource, type RecordState} from '../release/record/state.ts';
import {ensureRecordText, getRecordBindings, updateRecord} from '../release/record/update.ts';

/** Each history has one revision. */
type PastedInput = {readonly histories: readonly History[]};

type PastedState = PastedInput & {readonly kind: 'pasted'; readonly index: number; readonly record: RecordState};

const getSource = ({histories, index}: PastedState): RecordSource => ({
	history: histories[index]!,
	revision: histories[index]!.revisions[0]!,
	isPasted: true,
});

function updatePasted(before: PastedState, event: ScreenEvent, context: ScreenContext): ScreenUpdate<PastedState> {
	const verb = event.kind === 'verb' ? event.verb : null;
	if (verb === 'back') {
		return withIntents(before, {kind: 'back'});
	}

	const step = Number(verb === 'next') - Number(verb === 'previous');
	const state = {...before, index: clamp(before.index + step, 0, before.histories.length - 1)};
	const update =
		updateRecord(state.record, getSource(state), event, context) ??
		ensureRecordText(state.record, getSource(state));
	return {...update, state: {...state, record: update.state}};
}

/** Shows records that came from the user. It has no actions, because they may be from another cluster. */
export const pastedScreen: Screen<PastedState, RecordModel, PastedInput> = {
	open: ({histories}) => ({kind: 'pasted', histories, index: 0, record: initialRecordState}),
	update: updatePasted,
	select: (state, context) => selectRecord(state.record, getSource(state), context),
	bindings: ({record, histories}) => [
		...navigationBindings,
		...(histories.length > 1
			? [bind('next', {hint: 'next record', label: 'next record'}), bind('previous', {label: 'previous record'})]
			: []),
		...getRecordBindings(record),
		bind('back', {hint: true}),
	],
	helpTitle: () => 'pasted record',
	header({histories, index}) {
		const {release, revisions} = histories[index]!;
		const position = histories.length > 1 ? `, ${index + 1} of ${histories.length}` : '';
		return {
			crumbs: ['decode', ...getReleaseBreadcrumbs(release)],
			title: withTone(
				`rev ${revisions[0]!.revision ?? '·'} ${revisions[0]!.status ?? 'unreadable'}${position}`,
				'accent',
			),
		};
	},
};
