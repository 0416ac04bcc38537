/** The story of each demo release. Ages count back from the moment at which the demo starts. */
import type {Recorder, Story} from './recorder.ts';

/** Deploys one image tag after another. */
const deployTags = async (release: Recorder, tagsByAge: Readonly<Record<string, string>>): Promise<void> => {
	for (const [age, tag] of Object.entries(tagsByAge)) {
		await release.deploy(age, {'image.tag': tag});
	}
};

export const stories: Readonly<Record<string, Story>> = {
	'payments/fraud': {
		chart: 'fraud-2.4.0',
		values: {replicaCount: 3, strategy: 'Recreate', 'resources.limits.memory': '1Gi'},
		async record(release) {
			await deployTags(release, {'33d4h12m': '1.7.4', '19d1h40m': '1.8.0', '4d22h5m': '1.8.3'});
			await release.deploy('6m20s', {'image.tag': '1.9.0', 'resources.limits.memory': '64Mi'}, 'no-wait');
			await release.render({'resources.limits.memory': '1Gi'});
		},
	},
	'payments/api': {
		chart: 'api-3.8.1',
		values: {
			replicaCount: 3,
			'env.DATABASE_HOST': 'payments-db.example.com',
			'secrets.DATABASE_PASSWORD': 'demo-only-Zk4vT9qLw2',
			ingress: {enabled: true, host: 'pay.example.com'},
		},
		async record(release) {
			await deployTags(release, {'3d2h26m': '4.12.2'});
			await release.deploy('41m15s', {'env.DATABASE_HOST': 'pgbouncer.payments.svc'}, 'killed');
		},
	},
	'payments/ledger': {
		chart: 'ledger-1.6.2',
		defaults: {job: {command: 'migrate', hook: 'pre-upgrade'}},
		values: {'secrets.DATABASE_PASSWORD': 'demo-only-Hn7cR2xPb8'},
		async record(release) {
			await deployTags(release, {'38d3h20m': '5.1.4', '11d1h44m': '5.2.0'});
			await release.deploy('27m30s', {'image.tag': '5.3.0'}, 'error');
		},
	},
	'payments/invoices': {
		chart: 'invoices-1.2.0',
		record: async release => deployTags(release, {'26d2h': '2.0.6', '5d3h11m': '2.1.0'}),
	},
	'search/indexer': {
		chart: 'indexer-0.11.3',
		async record(release) {
			await deployTags(release, {'20d2h52m': '2.14.1'});
			await release.deploy('2h9m', {'image.tag': '2.15.0-rc'}, 'timeout');
		},
	},
	'search/suggest': {
		chart: 'suggest-1.3.0',
		values: {'config.INDEX_NAME': 'products-2026-09'},
		async record(release) {
			await deployTags(release, {'143d1h': '0.8.0', '103d2h': '0.8.2', '66d4h': '0.9.0', '28d3h': '0.9.1'});
			await release.deploy('1h34m', {'config.INDEX_NAME': 'products-2026-11'});
		},
	},
	'search/gateway': {
		chart: 'gateway-2.0.5',
		values: {
			replicaCount: 3,
			'resources.limits.memory': '512Mi',
			'env.RATE_LIMIT': '500',
			ingress: {enabled: true, host: 'search.example.com'},
		},
		async record(release) {
			await deployTags(release, {'84d2h14m': '3.1.0', '17d5h': '3.2.1'});
			await release.render({'image.tag': '3.3.0'}, '--values-from=2');
			release.forgetValues();
			await deployTags(release, {'52m30s': '3.3.0'});
		},
	},
	'shop/cart': {
		chart: 'cart-1.9.0',
		async record(release) {
			await deployTags(release, {'7d2h50m': '1.21.3'});
			await release.deploy('38s', {'image.tag': '1.22.0'}, 'running');
		},
	},
	'shop/checkout': {
		chart: 'checkout-4.2.1',
		async record(release) {
			await deployTags(release, {'28d5h33m': '7.0.2', '6d3h23m': '7.1.0', '6d3h22m': '7.1.1'});
			// Two pipelines that overlap leave this behind.
			await release.editRecord(2, body => ({...body, info: {...body.info, status: 'deployed'}}));
		},
	},
	'shop/catalog': {
		chart: 'catalog-2.7.0',
		values: {autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 12}},
		record: async release => deployTags(release, {'46d2h38m': '6.4.0'}),
	},
	'shop/orders': {
		chart: 'orders-3.1.4',
		async record(release) {
			await deployTags(release, {'17d4h12m': '2.8.0'});
			const image = 'registry.example.com/shop/orders:2.8.1-hotfix';
			await release.kubectl('3h41m', `set image deployment/orders orders=${image}`);
			await release.settle();
			await release.kubectl('3h38m', 'patch deployment/orders --patch={"spec":{"replicas":4}}');
			await release.render({'image.tag': '2.8.1-hotfix', replicaCount: 4});
		},
	},
	'shop/recommend': {
		chart: 'recommend-0.6.0',
		async record(release) {
			await deployTags(release, {'70d4h': '3.8.0', '19d2h17m': '3.9.2'});
			await release.deploy('5h8m', {'image.tag': '4.0.0'}, 'timeout');
			await release.deploy('4h21m', {'image.tag': '4.0.1'}, 'timeout');
		},
	},
	'shop/reviews': {
		chart: 'reviews-1.1.0',
		values: {ingress: {enabled: true, host: 'reviews.example.com'}},
		async record(release) {
			await deployTags(release, {'24d3h': '1.5.2'});
			await release.kubectl(
				'3d2h',
				'annotate ingress/reviews --overwrite meta.helm.sh/release-name=reviews-canary',
			);
		},
	},
	'shop/web': {
		chart: 'web-5.0.0',
		values: {ingress: {enabled: true, host: 'shop.example.com'}},
		async record(release) {
			for (let index = 0; index < 24; index++) {
				release.useChart(`web-5.${Math.floor(index / 7)}.0`);
				const age = `${(24 - index) * 3}d${index % 5}h${(index * 13) % 60}m`;
				await release.deploy(age, {'image.tag': `12.${Math.floor(index / 3)}.${index % 3}`}, 'no-wait');
			}

			await release.deploy('18m30s', {'image.tag': '12.8.0', replicaCount: 4});
		},
	},
	'data/postgres': {
		chart: 'postgres-2.3.0',
		templates: 'stateful',
		defaults: {port: 5432, 'image.repository': 'registry.example.com/mirror/postgres'},
		values: {replicaCount: 3, 'persistence.size': '200Gi', 'env.SHARED_BUFFERS': '1GB'},
		async record(release) {
			await deployTags(release, {'213d3h11m': '17.4'});
			await release.deploy('3h24m', {'env.SHARED_BUFFERS': '2Gi'}, 'timeout');
			await release.helm('3h9m', 'rollback postgres 1', 'killed');
		},
	},
	'data/redis': {
		chart: 'redis-1.8.2',
		templates: 'stateful',
		defaults: {port: 6379, 'image.repository': 'registry.example.com/mirror/redis'},
		async record(release) {
			await deployTags(release, {'96d1h': '7.4.1'});
			await release.deploy('1h22m', {'image.tag': '7.4.20'}, 'no-wait');
			await release.settle();
			await release.deploy('1h13m', {'image.tag': '7.4.2'}, 'no-wait');
		},
	},
	'data/kafka': {
		chart: 'kafka-0.9.1',
		templates: 'stateful',
		defaults: {port: 9092, 'image.repository': 'registry.example.com/mirror/kafka'},
		values: {replicaCount: 3, 'persistence.size': '500Gi'},
		record: async release => release.deploy('5h12m', {'image.tag': '4.0.0'}, 'killed'),
	},
	'data/archive': {
		chart: 'archive-0.4.2',
		values: {'podDisruptionBudget.enabled': true},
		async record(release) {
			await deployTags(release, {'585d1h': '1.2.0'});
			release.useChart('archive-1.0.0');
			await deployTags(release, {'68d2h4m': '1.6.3'});
			// The test cluster is too new to install the API version that this revision stands for.
			await release.editRecord(1, body => ({
				...body,
				manifest: body.manifest.replace('policy/v1', 'policy/v1beta1'),
			}));
			await release.helm('6d3h55m', 'rollback archive 1', 'error');
		},
	},
	'analytics/insights': {
		chart: 'insights-0.5.0',
		templates: 'sequenced',
		async record(release) {
			release.forgetValues();
			await deployTags(release, {'12d2h': '0.8.4'});
			// No released Helm supports sequencing. This applies the first two batches, then stores the whole manifest.
			await release.deploy('47m30s', {'image.tag': '0.9.0'}, 'timeout');
			const all = {sequencing: true, 'components.worker.enabled': true, 'components.frontend.enabled': true};
			const {manifest, config} = await release.dryRun(all);
			await release.editRecord(2, body => ({...body, manifest, config, sequenced: true}));
		},
	},
	'legacy/crm': {
		chart: 'crm-7.2.0',
		client: 'helm3',
		async record(release) {
			await deployTags(release, {'136d2h24m': '9.4.1'});
			await release.render({'image.tag': '9.5.0'});
			await deployTags(release, {'63d4h50m': '9.5.0'});
			release.truncateRecord(2);
		},
	},
	'legacy/billing': {
		chart: 'billing-3.0.9',
		client: 'helm3',
		async record(release) {
			await deployTags(release, {'115d4h17m': '11.2.0', '4d2h31m': '11.2.3'});
			await release.kubectl('3d22h', 'label secret/sh.helm.release.v1.billing.v2 --overwrite status=failed');
		},
	},
	'legacy/wiki': {
		chart: 'wiki-2.2.1',
		client: 'helm3',
		driver: 'configmap',
		values: {replicaCount: 1},
		record: async release => deployTags(release, {'364d3h': '2.5.1', '166d2h2m': '2.5.7'}),
	},
	'preview/web-pr-1482': {
		chart: 'web-5.3.0',
		defaults: {'image.repository': 'registry.example.com/shop/web'},
		values: {replicaCount: 1, job: {command: 'drop-database', hook: 'pre-delete'}},
		async record(release) {
			await deployTags(release, {'6d2h20m': 'pr-1482-9f3c1ab'});
			await release.helm('21h42m', 'uninstall web-pr-1482', 'killed');
		},
	},
	'batch/reports': {
		chart: 'reports-1.4.0',
		async record(release) {
			await deployTags(release, {'144d2h30m': '3.0.1', '91d3h51m': '3.1.0'});
			await release.helm('14d4h8m', 'uninstall reports --keep-history');
		},
	},
	'monitoring/prometheus': {
		chart: 'prometheus-1.12.0',
		client: 'flux',
		defaults: {port: 9090},
		values: {replicaCount: 1, 'env.RETENTION': '15d'},
		async record(release) {
			await deployTags(release, {'17d5h40m': 'v3.5.0'});
			await release.deploy('7h7m', {'env.RETENTION': '30days'}, 'timeout');
		},
	},
	'monitoring/grafana': {
		chart: 'grafana-2.1.3',
		client: 'flux',
		defaults: {port: 3000},
		values: {replicaCount: 1},
		record: async release => deployTags(release, {'17d5h38m': '12.1.0'}),
	},
};
