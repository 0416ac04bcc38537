import type {Vocabulary} from '../../shared/vocabulary.ts';
import {formatKeyName, keyTable, type KeyCommand} from './table.ts';

const getKey = (command: KeyCommand): string => formatKeyName(keyTable[command].keys[0]);

export const uiVocabulary: Vocabulary = {
	clientDead: getKey('client-dead'),
	confirmClientDead: `press ${getKey('client-dead')}`,
	forceConflicts: `the key ${getKey('force')}`,
	repair: `the key ${getKey('repair')}`,
	restoreValues: `Press ${getKey('upgrade')} and enter @REVISION`,
	runUpgrade: `press ${getKey('upgrade')}`,
	setValues: `press ${getKey('upgrade')} to set values`,
	storedCrds: 'the chart files on the Record tab',
	viewDrift: 'The Drift tab',
	viewSequence: 'The Order part of the Record tab',
	watchLock: 'on the Triage tab',
};
