import {resumeInstructions} from '../ownership/owner-words.ts';
import type {ExternalOwner} from '../ownership/types.ts';
import type {RollbackFacts} from './facts.ts';

export const buildClientDeadNotes = ({clientDead, lock}: Pick<RollbackFacts, 'clientDead' | 'lock'>): readonly string[] => clientDead === null || lock === null || lock.verdict === 'held' ? [] : [`You stated that the Helm client that created revision ${lock.revision} has stopped: ${clientDead}`];

/** Explains how to resume each tool that manages the release after the action. */
export const buildResumeNotes = (owners: readonly ExternalOwner[]): readonly string[] => [...new Set(owners.map(({tool}) => tool))].map(tool => `Afterward, ${resumeInstructions[tool]}.`);

export const buildClusterIdentityNotes = ({cluster, backend}: Pick<RollbackFacts, 'cluster' | 'backend'>): readonly string[] => cluster.uid === null && backend === 'cluster' ? ['Cannot read the kube-system namespace UID, so the cluster is identified by its release record UIDs.'] : [];
