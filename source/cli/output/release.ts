import type {ReleaseReference} from '../../core/ledger/types.ts';
import {joinSafeText, safeLiteral, type SafeText} from '../../core/text/shown.ts';
import type {Output} from './output.ts';
import type {SafeJson} from './shown-json.ts';

export const serializeReleaseReference = ({namespace, name, revision, driver}: ReleaseReference, output: Output): SafeJson => ({
	namespace: namespace === null ? null : output.name(namespace),
	name: output.name(name),
	revision,
	driver: safeLiteral(driver),
});

/** Formats a release as `NAMESPACE/NAME`. */
export const formatReleaseReference = ({namespace, name}: {readonly namespace: string | null; readonly name: string}, output: Output): SafeText => namespace === null
	? output.name(name)
	: joinSafeText([output.name(namespace), output.name(name)], safeLiteral('/'));
