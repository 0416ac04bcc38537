import type {JsonValue} from '../shared/json.ts';
import {listAt, textAt} from './fields.ts';
import type {ServedKind} from './types.ts';

/** Lists what API discovery reports for a CRD once it is established. */
export const listServedKinds = (crd: JsonValue): readonly ServedKind[] =>
	listAt(crd, 'spec.versions')
		.filter(({served}) => served === true)
		.map(version => ({
			apiVersion: `${textAt(crd, 'spec.group')}/${textAt(version, 'name')}`,
			kind: textAt(crd, 'spec.names.kind') ?? '',
			plural: textAt(crd, 'spec.names.plural') ?? '',
			namespaced: textAt(crd, 'spec.scope') === 'Namespaced',
		}));
