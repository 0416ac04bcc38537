export type ValuesSubjectFacts = {readonly values?: never};
