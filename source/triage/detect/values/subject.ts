import {fromRule} from '../from-rule.ts';
import type {Subject} from '../types.ts';
import {detectMisspelledValues} from './ignored-values.ts';
import {valuesLostRule} from './values-lost.ts';

export const values: Subject = {detectors: [fromRule(valuesLostRule), detectMisspelledValues]};
