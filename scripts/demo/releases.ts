/** Each demo release is a recording of real Helm, renamed and spread over a longer timeline. */
import type {ReleaseTimeline} from './moves.ts';
import type {DemoReleaseName} from './names.ts';

export type DemoRelease = DemoReleaseName &
	ReleaseTimeline & {
		/** A folder name under `fixtures/scenarios`. */
		readonly recording: string;
		/** A recording with intact copies of the records that are corrupt in this one. */
		readonly sound?: string;
		/** Converts the recorded Secrets to ConfigMaps, as `HELM_DRIVER=configmap` stores them. */
		readonly isConfigMap?: boolean;
		/** Replaces Helm's field manager name, to imitate a controller that uses the Helm SDK. */
		readonly writer?: string;
	};

/** Returns ages from oldest to newest, with recent revisions closer together. */
const generateRevisionAges = (count: number): readonly string[] =>
	Array.from({length: count}, (_, index) => {
		const remaining = count - 1 - index;
		const weeks = Math.floor((remaining * (remaining + 3)) / 6);
		return `${weeks}w${5 + ((remaining * 5) % 2)}d${10 + ((remaining * 7) % 13)}h${15 + ((remaining * 13) % 44)}m${(remaining * 17) % 60}s`;
	});

export const demoReleases: readonly DemoRelease[] = [
	{
		// The upgrade was interrupted.
		namespace: 'payments',
		name: 'api',
		recording: 'upgrade-killed-helm4',
		revisions: ['2d11h26m3s', '41m9s'],
	},
	{
		// Healthy, with completed hooks.
		namespace: 'payments',
		name: 'ledger',
		recording: 'healthy-hooks-helm4',
		revisions: ['5w1d3h20m', '11d6h44m'],
	},
	{
		// Deployed without --wait, and its pods are crashing.
		namespace: 'payments',
		name: 'fraud',
		recording: 'not-ready-helm4',
		revisions: ['1d4h17m22s'],
	},
	{
		// The upgrade timed out waiting for its pods.
		namespace: 'search',
		name: 'indexer',
		recording: 'upgrade-timed-out-helm4',
		revisions: ['3w1d7h52m', '2h4m33s'],
	},
	{
		// The record of revision 3 was deleted.
		namespace: 'search',
		name: 'suggest',
		recording: 'hole-helm4',
		revisions: ['20w3d8h6m', '14w5d2h41m', '9w2d4h5m', '4w6h58m'],
	},
	{
		// Healthy after a rollback, with an abandoned pending revision in its history.
		namespace: 'search',
		name: 'gateway',
		recording: 'rolled-back-over-lock-helm4',
		revisions: ['17w2d7h9m', '12w2h14m', '12w21m50s'],
	},
	{
		// The upgrade started seconds ago and may still be running.
		namespace: 'shop',
		name: 'cart',
		recording: 'upgrade-under-way-helm4',
		revisions: ['8d2h50m', '38s'],
	},
	{
		// A concurrent rollback and upgrade left two deployed revisions.
		namespace: 'shop',
		name: 'checkout',
		recording: 'two-clients-helm4',
		revisions: ['4w1d5h33m', '6d9h22m40s', '6d9h22m5s'],
	},
	{
		// A HorizontalPodAutoscaler controls the replica count.
		namespace: 'shop',
		name: 'catalog',
		recording: 'healthy-autoscaled-helm4',
		revisions: ['6w4d2h38m'],
	},
	{
		// The image, replica count and a ConfigMap key were edited manually.
		namespace: 'shop',
		name: 'orders',
		recording: 'hand-edited-helm4',
		revisions: ['2w3d9h12m'],
		after: '3h41m',
		afterFrom: '2026-11-02T02:33:09Z',
	},
	{
		// Two upgrades failed in a row, so the previous revision is not a safe rollback target.
		namespace: 'shop',
		name: 'recommend',
		recording: 'two-failed-upgrades-helm4',
		revisions: ['10w1d4h', '2w5d6h17m', '1d2h8m', '23h50m'],
	},
	{
		// A long history that was never pruned.
		namespace: 'shop',
		name: 'web',
		recording: 'long-history-helm4',
		revisions: generateRevisionAges(25),
	},
	{
		// The rollback was interrupted.
		namespace: 'data',
		name: 'postgres',
		recording: 'rollback-killed-helm4',
		revisions: ['30w2d3h11m', '11w4d5h38m', '3h9m12s'],
	},
	{
		// The rollback failed because its target uses an API version that the cluster no longer serves.
		namespace: 'data',
		name: 'archive',
		recording: 'removed-api-helm4',
		revisions: ['26w3d1h', '9w5d2h4m', '6d3h55m'],
	},
	{
		// The first install was interrupted after its PVCs were created.
		namespace: 'data',
		name: 'kafka',
		recording: 'install-killed-with-claims-helm4',
		revisions: ['5h12m27s'],
	},
	{
		// The latest record is truncated, so Helm skips it and treats the previous revision as the latest.
		namespace: 'legacy',
		name: 'crm',
		recording: 'newest-cut-helm3',
		sound: 'healthy-web-helm3',
		revisions: ['19w3d6h24m', '9w1d4h50m'],
		after: '3d1h40m',
	},
	{
		// The status label was manually set to failed, but Helm reads the status from the body.
		namespace: 'legacy',
		name: 'billing',
		recording: 'label-edited-helm3',
		revisions: ['16w2d4h17m', '1d2h31m'],
		after: '22h5m',
	},
	{
		// Healthy, with a subchart, and stored in ConfigMaps.
		namespace: 'legacy',
		name: 'wiki',
		recording: 'healthy-family-helm3',
		revisions: ['52w1d3h', '23w5d6h2m'],
		isConfigMap: true,
	},
	{
		// The uninstall was interrupted.
		namespace: 'preview',
		name: 'web-pr-1482',
		recording: 'uninstall-killed-helm4',
		revisions: ['6d7h20m'],
		after: '21h42m30s',
	},
	{
		// Uninstalled with --keep-history.
		namespace: 'batch',
		name: 'reports',
		recording: 'uninstalled-kept-helm4',
		revisions: ['20w4d2h30m', '13w1d6h51m'],
		after: '2w1d4h8m',
	},
	{
		// Failed and managed by Flux, which would revert any manual fix.
		namespace: 'monitoring',
		name: 'prometheus',
		recording: 'image-changed-helm4',
		revisions: ['2w2d5h40m', '7h2m18s'],
		writer: 'helm-controller',
	},
	{
		// Its resources have Flux labels.
		namespace: 'monitoring',
		name: 'grafana',
		recording: 'gitops-helm4',
		revisions: ['2w2d5h40m'],
		after: '2w2d5h31m',
	},
];
