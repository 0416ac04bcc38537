import {stripControlCharacters} from '../../core/text/sanitise.ts';
import type {SafeText} from '../../core/text/shown.ts';

/**
 * Bypasses the redactor for `--reveal`. Control characters are stripped on a terminal, so that a manifest cannot inject
 * escape sequences. Files and pipes get the exact bytes, because the output may be applied to a cluster.
 */
export const revealText = (text: string, {isTerminal}: {readonly isTerminal: boolean}): SafeText => (isTerminal ? stripControlCharacters(text) : text) as SafeText;
