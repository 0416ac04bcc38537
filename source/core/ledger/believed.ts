import {isVisibleToHelm} from './identity.ts';
import type {History, Revision} from './types.ts';

const findVisibleRevision = (history: History, revision: number | null): Revision | null => revision === null
	? null
	: history.revisions.find(candidate => candidate.revision === revision && isVisibleToHelm(candidate.record, history.release.name)) ?? null;

/** Returns the latest revision as seen by Helm, or null if Helm can read none. */
export const getLastRevision = (history: History): Revision | null => findVisibleRevision(history, history.believed.last);

/** Returns the deployed revision as seen by Helm, or null if there is none. */
export const getDeployedRevision = (history: History): Revision | null => findVisibleRevision(history, history.believed.deployed);

/** Returns the revisions that Helm can read, newest first. */
export const getRevisionsVisibleToHelm = (history: History): readonly Revision[] => history.revisions.filter(({record}) => isVisibleToHelm(record, history.release.name));

/** Returns null if the revision does not exist or Helm cannot read it. */
export const getRevisionByNumber = (history: History, revision: number): Revision | null => findVisibleRevision(history, revision);

/** Checks both the label and the body, because Helm selects by the label but prints the body's status. */
export const isMarkedDeployed = ({status, record}: Revision): boolean => status === 'deployed' || record.object.labels['status'] === 'deployed';
