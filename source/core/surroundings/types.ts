import type {Leaving} from '../ownership/types.ts';
import type {Known} from '../problem/known.ts';

/** The release namespace, with its True conditions and the finalizers from both metadata and spec. */
export type NamespaceState = {
	readonly name: string;
	readonly phase: string;
	readonly leaving: Leaving | null;
	readonly conditions: ReadonlyArray<{readonly type: string; readonly message: string}>;
};

export type FullQuota = {readonly quota: string; readonly resource: string; readonly used: string; readonly hard: string};

/** An admission webhook that must approve the release's resources but has no ready backend. */
export type SilentWebhook = {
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
export type Surroundings = {
	/** Null if the namespace does not exist. */
	readonly namespace: Known<NamespaceState | null>;
	readonly quotas: Known<readonly FullQuota[]>;
	readonly webhooks: Known<readonly SilentWebhook[]>;
};
