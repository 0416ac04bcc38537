/** How advice names the things that a user can do. The UI passes its own keys and tabs instead of these. */
export const commandLineVocabulary = {
	clientDead: '--client-dead REASON',
	confirmClientDead: 'pass --client-dead REASON',
	forceConflicts: '--force-conflicts',
	repair: 'helm-triage repair',
	restoreValues: 'Run helm-triage upgrade NAME --values-from=REVISION',
	runUpgrade: 'run helm-triage upgrade',
	setValues: 'pass them to helm-triage upgrade with --set, -f or --chart',
	storedCrds: 'the output of helm-triage show NAME crds',
	viewDrift: 'helm-triage drift',
	viewSequence: 'helm-triage sequence',
	watchLock: 'with --watch-for 20s',
};

export type Vocabulary = Readonly<typeof commandLineVocabulary>;
