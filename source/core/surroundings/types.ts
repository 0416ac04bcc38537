import type {PendingDeletion} from '../ownership/types.ts';
import type {MaybeKnown} from '../problem/known.ts';

/** The release namespace, with its True conditions and the finalizers from both metadata and spec. */
export type NamespaceState = {
	readonly name: string;
	readonly phase: string;
	readonly deletion: PendingDeletion | null;
	readonly conditions: ReadonlyArray<{readonly type: string; readonly message: string}>;
};

export type ExhaustedQuota = {readonly quota: string; readonly resource: string; readonly used: string; readonly hard: string};

/** An admission webhook that must approve the release's resources but has no ready backend. */
export type UnavailableWebhook = {
	/** For example, `ValidatingWebhookConfiguration/guard`. */
	readonly configuration: string;
	readonly webhook: string;
	/** The backing Service, as `NAMESPACE/NAME`. */
	readonly service: string;
	/** Whether the Service is missing or has no ready endpoints. */
	readonly why: 'no-service' | 'no-endpoints';
	/** The kinds in the manifest that the webhook intercepts. */
	readonly kinds: readonly string[];
};

/** Cluster state outside the release that can block it. Each part is read independently. */
export type ClusterContext = {
	/** Null if the namespace does not exist. */
	readonly namespace: MaybeKnown<NamespaceState | null>;
	readonly quotas: MaybeKnown<readonly ExhaustedQuota[]>;
	readonly webhooks: MaybeKnown<readonly UnavailableWebhook[]>;
};
