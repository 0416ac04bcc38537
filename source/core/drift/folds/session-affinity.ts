import {lookupField} from '../fields/steps.ts';
import type {Normalizer} from '../fold.ts';

/** The API server drops `sessionAffinityConfig` if session affinity is off (verified on Kubernetes 1.37.2). */
export const sessionAffinityNormalizer: Normalizer = {
	code: 'session-affinity',
	kind: 'meaning',
	reason: ({change}, {group, kind, shape, desired}) => group === '' && kind === 'Service' && change === 'missing'
		&& shape[0] === 'spec' && shape[1] === 'sessionAffinityConfig' && lookupField(desired, ['spec', 'sessionAffinity'])?.value !== 'ClientIP'
		? 'the API server drops sessionAffinityConfig unless sessionAffinity is ClientIP'
		: null,
};
