/** Trades memory for CPU, which limits this suite: a Helm upgrade takes 0.25 s instead of 0.32 s. */
export const goGcEnvironment = {GOGC: '400'} as const;
