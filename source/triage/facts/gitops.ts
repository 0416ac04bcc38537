import type {GitOpsFacts} from '../../gitops/types.ts';

export type GitOpsSubjectFacts = {readonly gitops?: GitOpsFacts};
