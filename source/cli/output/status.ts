import type {Shown} from '../../core/text/shown.ts';
import type {Tone} from './colour.ts';
import type {Output} from './output.ts';

const tones: Readonly<Record<string, Tone>> = {
	deployed: 'good',
	superseded: 'quiet',
	uninstalled: 'quiet',
	failed: 'bad',
	uninstalling: 'attention',
	'pending-install': 'attention',
	'pending-upgrade': 'attention',
	'pending-rollback': 'attention',
	unknown: 'attention',
};

/** A status that Helm does not define is highlighted as a warning. */
export const statusTone = (status: string | null): Tone => Object.hasOwn(tones, status ?? '') ? tones[status ?? '']! : 'attention';

/** Standard Helm statuses are never redacted. Any other value is treated as untrusted data. */
export const statusWord = (status: string | null, {line}: Output): Shown | null => {
	if (status === null) {
		return null;
	}

	return Object.hasOwn(tones, status) ? status as Shown : line(status);
};
