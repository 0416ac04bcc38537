import {resumes} from '../ownership/owner-words.ts';
import type {Owner} from '../ownership/types.ts';
import type {RollbackFacts} from './facts.ts';

export const clientDeadNotes = ({clientDead, lock}: Pick<RollbackFacts, 'clientDead' | 'lock'>): readonly string[] => clientDead === null || lock === null || lock.verdict === 'held' ? [] : [`You stated that the Helm client that created revision ${lock.revision} has stopped: ${clientDead}`];

/** Explains how to resume each tool that manages the release after the action. */
export const resumeNotes = (owners: readonly Owner[]): readonly string[] => [...new Set(owners.map(({tool}) => tool))].map(tool => `Afterward, ${resumes[tool]}.`);

export const clusterNotes = ({cluster, world}: Pick<RollbackFacts, 'cluster' | 'world'>): readonly string[] => cluster.uid === null && world === 'cluster' ? ['Cannot read the kube-system namespace UID, so the cluster is identified by its release record UIDs.'] : [];
