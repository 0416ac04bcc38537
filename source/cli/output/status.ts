import type {SafeText} from '../../core/text/shown.ts';
import type {Tone} from './colour.ts';
import type {Output} from './output.ts';

const tonesByStatus: Readonly<Record<string, Tone>> = {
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
export const getStatusTone = (status: string | null): Tone => Object.hasOwn(tonesByStatus, status ?? '') ? tonesByStatus[status ?? '']! : 'attention';

/** Standard Helm statuses are never redacted. Any other value is treated as untrusted data. */
export const sanitizeReleaseStatus = (status: string | null, {line}: Output): SafeText | null => {
	if (status === null) {
		return null;
	}

	return Object.hasOwn(tonesByStatus, status) ? status as SafeText : line(status);
};
