import {isMapping} from '../../record/json-kinds.ts';
import {isJsonEqual} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Normalizer} from '../fold.ts';

const claimTemplateDefaults: Readonly<Record<string, JsonValue>> = {
	apiVersion: 'v1',
	kind: 'PersistentVolumeClaim',
	'spec.volumeMode': 'Filesystem',
};

/** Ignores the type fields, volume mode and status that the API server adds to `volumeClaimTemplates`. */
export const volumeClaimTemplatesNormalizer: Normalizer = {
	code: 'claim-templates',
	kind: 'meaning',
	reason({change, stored, live}, {group, kind, shape}) {
		const [spec, templates, item, ...rest] = shape;
		if (group !== 'apps' || kind !== 'StatefulSet' || spec !== 'spec' || templates !== 'volumeClaimTemplates' || item !== '[]') {
			return null;
		}

		if (rest[0] === 'status') {
			return 'the API server sets the status of volumeClaimTemplates, and it has no effect';
		}

		const name = rest.join('.');
		const isDefaulted = (change === 'extra' || stored === null || stored === '') && Object.hasOwn(claimTemplateDefaults, name) && live === claimTemplateDefaults[name];
		const isDefaultSpec = name === 'spec' && change === 'extra' && isMapping(live) && isJsonEqual(live, {volumeMode: 'Filesystem'});
		return isDefaulted || isDefaultSpec ? 'the API server adds this to every entry in volumeClaimTemplates' : null;
	},
};
