import {renderSideBySide} from '../../core/drift/side-by-side.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {createProgressStep} from '../../use-cases/progress.ts';
import type {ResourceYaml, EffectSignatures} from '../state/effect.ts';

/** Formats the stored and live versions of a resource as redacted side-by-side YAML. It makes no API requests. */
export async function * loadResourceYaml({redactor}: Pick<Session, 'redactor'>, {object}: EffectSignatures['read-object']['input'], signal: AbortSignal): AsyncTask<ResourceYaml> {
	yield createProgressStep('formatting the resource');
	return signal.aborted
		? fail('interrupted', 'Formatting the resource was interrupted.')
		: ok({address: object.address, rows: [...renderSideBySide(object, redactor)]});
}
