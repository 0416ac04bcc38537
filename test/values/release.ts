import type {Release} from '../../source/helm/types.ts';
import {parseReleaseJson} from '../../source/release/record/decode-payload.ts';
import type {Mapping} from '../../source/shared/json.ts';

export type ReleaseInput = {
	readonly template?: string;
	readonly defaults?: Mapping;
	readonly config?: Mapping;
	readonly version?: string;
	readonly manifest?: string;
	readonly dependencies?: readonly Mapping[];
	readonly lock?: readonly Mapping[];
};

export const buildBody = ({
	template = '',
	defaults = {},
	config = {},
	version = '1.0.0',
	manifest = '',
	dependencies = [],
	lock = [],
}: ReleaseInput): Mapping => ({
	chart: {
		metadata: {apiVersion: 'v2', name: 'web', version, appVersion: version, dependencies},
		lock: {dependencies: lock},
		templates: [{name: 'templates/all.yaml', data: btoa(template)}],
		values: defaults,
	},
	config,
	manifest,
});

export const buildRelease = (input: ReleaseInput): Release =>
	parseReleaseJson(JSON.stringify({name: 'web', namespace: 'shop', version: 1, ...buildBody(input)}))!;

export const configMap = (setting: string): string =>
	`apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n  setting: ${setting}\n`;
