import type {ExitCode} from '../core/problem/problem.ts';
import type {Host} from './output/host.ts';
import type {Output} from './output/output.ts';
import {version} from './version.ts';

/** Reports an internal error on one line, with the stack trace if `HELM_TRIAGE_DEBUG` is set. Both are redacted. */
export const reportBug = (error: unknown, {environment, stderr}: Host, output: Output): ExitCode => {
	const {message, stack} = error instanceof Error ? error : {message: String(error), stack: undefined};
	output.remark(output.line(`Internal error in helm-triage ${version}: ${message}`));
	stderr.write('  Please report this bug. Include the command and its output with HELM_TRIAGE_DEBUG=1.\n');

	if ((environment['HELM_TRIAGE_DEBUG'] ?? '') !== '' && stack !== undefined) {
		stderr.write(`${output.text(stack)}\n`);
	}

	return 1;
};
