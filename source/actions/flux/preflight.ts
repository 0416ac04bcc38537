import type {History} from '../../release/history/types.ts';
import type {Blocker} from '../preflight/blocker.ts';

/** The Helm CLI has one namespace for records and resources, so it would apply the manifest next to the records. */
export const checkTargetNamespace = ({history: {release}}: {readonly history: History}): readonly Blocker[] =>
	release.targetNamespace === undefined
		? []
		: [
				{
					code: 'record-elsewhere',
					message:
						`Flux stores this release in namespace ${release.namespace} and deploys it to ` +
						`${release.targetNamespace}. The Helm CLI would create or delete resources in ` +
						`${release.namespace} instead. Change the HelmRelease in Git.`,
					object: null,
				},
			];
