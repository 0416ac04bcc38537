import type {ExplainFinding} from '../../../core/explain/types.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import type {SafeJson} from '../../output/shown-json.ts';

/** The documented format of `explain -o json`. Details that are missing from the log are null. */
export const serializeLogFindings = (findings: readonly ExplainFinding[], output: Output): SafeJson => ({findings: findings.map(finding => serializeLogFinding(finding, output))});

const serializeLogFinding = ({row: ruleId, confidence, alternatives, release, namespace, object, path, manager, text, line}: ExplainFinding, output: Output): SafeJson => ({
	row: output.name(ruleId),
	confidence: safeLiteral(confidence),
	alternatives: alternatives.map(output.name),
	release: release === null ? null : output.name(release),
	namespace: namespace === null ? null : output.name(namespace),
	object: object === null ? null : output.text(object),
	path: path === null ? null : output.text(path),
	manager: manager === null ? null : output.text(manager),
	text: output.text(text),
	line,
});
