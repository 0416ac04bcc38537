import {sideBySide} from '../../core/drift/side-by-side.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Steps} from '../../ports/step.ts';
import {doing} from '../../use-cases/progress.ts';
import type {ObjectText, Uses} from '../state/effect.ts';

/** Formats the stored and live versions of a resource as redacted side-by-side YAML. It makes no API requests. */
export async function * readObject({redactor}: Pick<Session, 'redactor'>, {object}: Uses['read-object']['input'], signal: AbortSignal): Steps<ObjectText> {
	yield doing('formatting the resource');
	return signal.aborted
		? fail('interrupted', 'Formatting the resource was interrupted.')
		: ok({address: object.address, rows: [...sideBySide(object, redactor)]});
}
