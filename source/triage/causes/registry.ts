import type {Detector} from './types.ts';

/** Causes with the same impact are reported in this order. */
export const detectors: readonly Detector[] = [];
