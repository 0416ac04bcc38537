import type {Normalizer} from '../fold.ts';

/** Ignores kubectl's last-applied annotation, which Helm never writes (verified on Helm 3.22.0 and 4.3.1). */
export const lastAppliedNormalizer: Normalizer = {
	code: 'last-applied',
	kind: 'owner',
	reason({change}, {shape}) {
		const [metadata, annotations, name] = shape;
		return change === 'extra' && metadata === 'metadata' && annotations === 'annotations' && name === 'kubectl.kubernetes.io/last-applied-configuration'
			? 'kubectl apply manages this annotation'
			: null;
	},
};
