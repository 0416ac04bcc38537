export type GitOpsSubjectFacts = {readonly gitops?: never};
