/**
 * How certain a diagnosis is. A `cannot-tell` finding makes no recommendation and lists the missing evidence instead.
 */
export type Confidence = 'certain' | 'likely' | 'cannot-tell';
