import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {renderSideBySide} from '../../source/drift/side-by-side.ts';
import type {DriftChange} from '../../source/drift/types.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {compareResources, compareYaml, summarizeComparison, yaml} from './comparison.ts';

type FieldManager = {
	readonly manager: string;
	readonly operation?: string;
	readonly fields: JsonValue;
	readonly subresource?: string;
};

/** Parses a live resource and adds a managedFields entry for each manager. */
const withManagedFields = (text: string, ...managers: readonly FieldManager[]): JsonValue => {
	const object = yaml(text) as {readonly metadata: Readonly<Record<string, JsonValue>>};
	return {
		...object,
		metadata: {
			...object.metadata,
			managedFields: managers.map(({manager, operation = 'Update', fields, subresource = ''}) => ({
				manager,
				operation,
				subresource,
				fieldsType: 'FieldsV1',
				fieldsV1: fields,
			})),
		},
	};
};

const summarizeWithManagers = (desired: string, live: string, ...managers: readonly FieldManager[]) =>
	summarizeComparison(compareResources(yaml(desired), withManagedFields(live, ...managers)));

const deployment = (container: string, pod = ''): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: registry.example.test/web:1
${container
	.split('\n')
	.map(line => `          ${line}`)
	.join('\n')}
${pod
	.split('\n')
	.map(line => `      ${line}`)
	.join('\n')}
`;

const spec = 'spec.template.spec';
const web = `${spec}.containers[name=web]`;

describe('manifest fields', () => {
	it('distinguishes strings from numbers but treats 1 and 1.0 as equal', () => {
		const widget = (size: string): string =>
			`apiVersion: shop.example.test/v1\nkind: Widget\nmetadata: {name: a}\nspec: {size: ${size}}`;
		expect(compareYaml(widget('1'), widget('1.0')).changes).toEqual([]);
		expect(compareYaml(widget('1'), widget('"1"')).changes).toEqual(['changed spec.size']);
		expect(compareYaml(widget('"a "'), widget('"a"')).changes).toEqual(['changed spec.size']);
		expect(compareYaml(widget('{a: 1}'), widget('[1]')).changes).toEqual(['changed spec.size']);
	});

	it('reports a missing subtree as one difference', () => {
		expect(
			compareYaml(deployment('resources: {limits: {cpu: "1", memory: 1Gi}}'), deployment('resources: {}'))
				.changes,
		).toEqual([`removed ${web}.resources.limits`]);
		expect(
			compareYaml(deployment('livenessProbe: {tcpSocket: {port: 80}}'), deployment('tty: false')).changes,
		).toEqual([`removed ${web}.livenessProbe`]);
	});

	it('reports labels, annotations and data per key', () => {
		const map = (rest: string): string => `apiVersion: v1\nkind: ConfigMap\n${rest}`;
		expect(
			compareYaml(map('metadata: {name: a, labels: {a: b, c: d}}\ndata: {e: f}'), map('metadata: {name: a}'))
				.changes,
		).toEqual(['removed metadata.labels.a', 'removed metadata.labels.c', 'removed data.e']);
		expect(
			compareYaml(map('metadata: {name: a}'), map('metadata: {name: a, labels: {a: b}}\ndata: {}')),
		).toMatchObject({changes: [], extras: ['metadata.labels.a']});
	});

	it('reports no drift between null and a live mapping', () => {
		const manifestWith = (annotations: string): string =>
			`apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: a, annotations: ${annotations}}`;
		expect(compareYaml(manifestWith('null'), manifestWith('{}')).changes).toEqual([]);
		expect(compareYaml(manifestWith('null'), manifestWith('{a: b}'))).toMatchObject({
			changes: [],
			extras: ['metadata.annotations.a'],
		});
		expect(compareYaml(deployment('resources: null'), deployment('resources: {}')).changes).toEqual([]);
	});

	it('compares a null scalar with the API default', () => {
		const manifestWith = (limit: string): string =>
			deployment('tty: false').replace('spec:\n', () => `spec:\n  revisionHistoryLimit: ${limit}\n`);
		expect(compareYaml(manifestWith('null'), manifestWith('10')).changes).toEqual([]);
		expect(compareYaml(manifestWith('null'), manifestWith('2')).changes).toEqual([
			'changed spec.revisionHistoryLimit',
		]);
	});

	it('reports no drift for null in a custom resource, whose defaults are unknown', () => {
		const widget = (size: string): string =>
			`apiVersion: shop.example.test/v1\nkind: Widget\nmetadata: {name: a}\nspec: {size: ${size}}`;
		expect(compareYaml(widget('null'), widget('7'))).toMatchObject({changes: [], extras: ['spec.size']});
	});

	it('treats __proto__ as an ordinary key', () => {
		const map = (value: string): string =>
			`apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {"__proto__": "${value}", constructor: b}`;
		expect(compareYaml(map('1'), map('2')).changes).toEqual(['changed data.__proto__']);
		expect(compareYaml(map('1'), map('1')).changes).toEqual([]);
	});

	it('matches list items by merge key regardless of order', () => {
		const mounts = 'volumeMounts:\n  - {name: a, mountPath: /a}\n  - {name: b, mountPath: /b}';
		const reordered = 'volumeMounts:\n  - {name: x, mountPath: /b}\n  - {name: a, mountPath: /a}';
		expect(compareYaml(deployment(mounts), deployment(reordered))).toMatchObject({
			changes: [`changed ${web}.volumeMounts[mountPath=/b].name`],
			normalizers: ['order'],
		});
	});
});

describe('env', () => {
	it('ignores the order of variables', () => {
		expect(
			compareYaml(
				deployment('env: [{name: A, value: a}, {name: B, value: b}]'),
				deployment('env: [{name: B, value: b}, {name: A, value: a}]'),
			),
		).toMatchObject({changes: [], normalizers: ['order']});
	});

	it('reports reordering when one variable references another', () => {
		expect(
			compareYaml(
				deployment('env: [{name: A, value: a}, {name: B, value: "$(A)/b"}]'),
				deployment('env: [{name: B, value: "$(A)/b"}, {name: A, value: a}]'),
			).changes,
		).toEqual([`changed ${web}.env`]);
		expect(
			compareYaml(
				deployment('env: [{name: A, value: a}, {name: B, value: "$$(A)/b"}]'),
				deployment('env: [{name: B, value: "$$(A)/b"}, {name: A, value: a}]'),
			).changes,
		).toEqual([]);
	});

	it('detects a change to either of two variables with the same name', () => {
		const twice = (first: string, last: string): string =>
			deployment(`env: [{name: A, value: ${first}}, {name: B, value: b}, {name: A, value: ${last}}]`);
		expect(compareYaml(twice('x', 'y'), twice('x', 'y'))).toMatchObject({changes: [], warnings: ['duplicate-env']});
		expect(compareYaml(twice('x', 'y'), twice('z', 'y')).changes).toEqual([`changed ${web}.env[0].value`]);
		expect(compareYaml(twice('x', 'y'), twice('x', 'z')).changes).toEqual([`changed ${web}.env[2].value`]);
	});

	it('locates a duplicate variable on each side', () => {
		const [first, other] = ['{name: A, value: x}', '{name: B, value: b}'];
		const stored = yaml(deployment(`env: [${first}, {name: A, value: old}, ${other}]`));
		const live = yaml(deployment(`env: [${other}, ${first}, {name: A, value: new}]`));
		const {changes} = compareResources(stored, live);
		const {before, after} = changes[0]!.locations!;
		expect([changes.length, before?.slice(-2), after?.slice(-2)]).toEqual([1, [1, 'value'], [2, 'value']]);

		const document = splitManifest(JSON.stringify(stored))[0]!;
		const rows = [
			...renderSideBySide(
				{document, live, changes: changes as DriftChange[]},
				createRedactor(new Uint8Array(32)),
			),
		];
		expect(rows.filter(({mark}) => mark === 'differs').map(row => [row.stored?.trim(), row.live?.trim()])).toEqual([
			['value: old', 'value: new'],
		]);
	});

	it('identifies which duplicate variable was added or removed', () => {
		const [one, two] = [
			deployment('env: [{name: A, value: y}]'),
			deployment('env: [{name: A, value: x}, {name: A, value: y}]'),
		];
		expect(compareYaml(two, one)).toMatchObject({changes: [`removed ${web}.env[0]`], warnings: ['duplicate-env']});
		expect(compareYaml(one, two)).toMatchObject({
			changes: [`added ${web}.env[0]`],
			extras: [],
			warnings: ['duplicate-env'],
		});
	});
});

describe('containers', () => {
	it('does not report injected sidecars as drift', () => {
		const injected = deployment('env: []\n')
			.replace(
				'    spec:\n',
				() => '    spec:\n      initContainers: [{name: proxy-init, image: registry.example.test/proxy:1}]\n',
			)
			.replace(
				'containers:\n        - name: web',
				() => 'containers:\n        - {name: proxy, image: registry.example.test/proxy:1}\n        - name: web',
			);
		expect(compareYaml(deployment(''), injected)).toMatchObject({
			changes: [],
			extras: [`${spec}.containers[name=proxy]`, `${spec}.initContainers`],
		});
	});

	it('reports reordered init containers', () => {
		const init = (...names: readonly string[]): string =>
			deployment(
				'tty: false',
				`initContainers: [${names.map(name => `{name: ${name}, image: registry.example.test/${name}:1}`).join(', ')}]`,
			);
		expect(compareYaml(init('a', 'b'), init('b', 'a')).changes).toEqual([`changed ${spec}.initContainers`]);
		expect(compareYaml(init('a', 'b'), init('a', 'x', 'b'))).toMatchObject({
			changes: [],
			extras: [`${spec}.initContainers[name=x]`],
		});
	});

	it('matches ports by number and protocol', () => {
		const ports = (text: string): string => deployment(`ports: [${text}]`);
		expect(
			compareYaml(
				ports('{containerPort: 53}, {containerPort: 53, protocol: UDP}'),
				ports('{containerPort: 53, protocol: UDP}, {containerPort: 53, protocol: TCP, name: dns}'),
			),
		).toMatchObject({changes: [], extras: [`${web}.ports[containerPort=53,protocol=TCP].name`]});
		expect(compareYaml(ports('{containerPort: 80}'), ports('{containerPort: 81, protocol: TCP}')).changes).toEqual([
			`removed ${web}.ports[containerPort=80,protocol=TCP]`,
		]);
	});

	it('compares args by position', () => {
		const args = (...list: readonly string[]): string => deployment(`args: [${list.join(', ')}]`);
		expect(compareYaml(args('a', 'b'), args('b', 'a')).changes).toEqual([
			`changed ${web}.args[0]`,
			`changed ${web}.args[1]`,
		]);
		expect(compareYaml(args('a', 'b'), args('x', 'a', 'b')).changes).toEqual([`added ${web}.args[0]`]);
		expect(compareYaml(args('a', 'b', 'c'), args('a', 'c')).changes).toEqual([`removed ${web}.args[1]`]);
		expect(compareYaml(args('a'), args()).changes).toEqual([`changed ${web}.args`]);
	});

	it('does not report a rollout restart as drift', () => {
		const restarted = deployment('').replace(
			'metadata: {labels: {app: web}}',
			() =>
				'metadata: {labels: {app: web}, annotations: {kubectl.kubernetes.io/restartedAt: "2026-11-02T03:14:09Z"}}',
		);
		expect(compareYaml(deployment(''), restarted)).toMatchObject({
			changes: [],
			extras: [expect.stringContaining('restartedAt')],
		});
	});
});

describe('atomic lists', () => {
	const role = (...rules: readonly string[]): string =>
		`apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: a}\nrules: [${rules.join(', ')}]`;
	const read = '{apiGroups: [""], resources: [pods], verbs: [get, list]}';
	const write = '{apiGroups: [""], resources: [pods], verbs: [create]}';

	it('reports added, removed and changed items', () => {
		expect(compareYaml(role(read), role(read, write)).changes).toEqual(['added rules[1]']);
		expect(compareYaml(role(read), role(write, read)).changes).toEqual(['added rules[0]']);
		expect(compareYaml(role(read, write), role(write)).changes).toEqual(['removed rules[0]']);
		expect(compareYaml(role(read), role(read.replace('list', 'list, delete'))).changes).toEqual([
			'added rules[0].verbs[2]',
		]);
	});

	it('reports a field added to an RBAC or NetworkPolicy rule', () => {
		expect(compareYaml(role(read), role(read.replace('}', ', resourceNames: [a]}'))).changes).toEqual([
			'added rules[0].resourceNames',
		]);
		const policy = (rule: string): string =>
			`apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a}\nspec: {podSelector: {}, policyTypes: [Ingress], ingress: [${rule}]}`;
		expect(
			compareYaml(
				policy('{ports: [{port: 80}]}'),
				policy('{ports: [{port: 80, protocol: TCP}], from: [{podSelector: {}}]}'),
			).changes,
		).toEqual(['added spec.ingress[0].from']);
	});

	it('ignores the order of RBAC rules and verbs', () => {
		expect(compareYaml(role(read, write), role(write, read))).toMatchObject({changes: [], normalizers: ['order']});
		expect(compareYaml(role(read), role(read.replace('get, list', 'list, get')))).toMatchObject({
			changes: [],
			normalizers: ['order'],
		});
	});

	it('reports a path added to an Ingress', () => {
		const ingress = (...paths: readonly string[]): string =>
			`apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: a}\nspec: {rules: [{host: a.example.test, http: {paths: [${paths.map(path => `{path: ${path}, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}`).join(', ')}]}}]}`;
		expect(compareYaml(ingress('/a', '/b'), ingress('/a', '/x', '/b')).changes).toEqual([
			'added spec.rules[0].http.paths[1]',
		]);
	});
});

describe('atomic maps', () => {
	it('reports a key added to a selector', () => {
		const service = (selector: string): string =>
			`apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {selector: ${selector}, ports: [{port: 80}]}`;
		expect(compareYaml(service('{app: a}'), service('{app: a, track: canary}')).changes).toEqual([
			'added spec.selector.track',
		]);
		expect(
			compareYaml(
				deployment('', 'nodeSelector: {disk: ssd}'),
				deployment('', 'nodeSelector: {disk: ssd, zone: a}'),
			).changes,
		).toEqual([`added ${spec}.nodeSelector.zone`]);
	});
});

describe('ConfigMap and Secret data', () => {
	const map = (data: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n${data}`;

	it('reports added keys regardless of field manager', () => {
		expect(
			summarizeWithManagers(map('data: {a: "1"}'), map('data: {a: "1", b: "2"}'), {
				manager: 'operator',
				fields: {'f:data': {'f:b': {}}},
			}).changes,
		).toEqual(['added data.b']);
		expect(compareYaml(map('data: {a: "1"}'), map('data: {a: "1"}\nbinaryData: {b: AA==}')).changes).toEqual([
			'added binaryData.b',
		]);
	});

	it('lets a controller populate data that the chart leaves empty', () => {
		const filled = map('data: {a: "1", b: "2"}');
		expect(
			summarizeWithManagers(map(''), filled, {
				manager: 'cert-controller',
				fields: {'f:data': {'.': {}, 'f:a': {}, 'f:b': {}}},
			}),
		).toMatchObject({changes: [], extras: ['data.a by cert-controller', 'data.b by cert-controller']});
		expect(
			summarizeWithManagers(map('data: {}'), filled, {
				manager: 'kubectl-edit',
				fields: {'f:data': {'.': {}, 'f:a': {}, 'f:b': {}}},
			}).changes,
		).toEqual(['added data.a', 'added data.b']);
		expect(compareYaml(map(''), filled).changes).toEqual(['added data.a', 'added data.b']);
	});

	it('reports a changed stringData value once', () => {
		const secret = (rest: string): string => `apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n${rest}`;
		expect(
			compareYaml(
				secret('stringData: {a: one, b: two}\ndata: {c: Yw==}'),
				secret('data: {a: b25l, b: b3RoZXI=, c: Yw==}\ntype: Opaque'),
			),
		).toMatchObject({changes: ['changed data.b'], normalizers: ['api-default', 'string-data']});
		expect(compareYaml(secret('stringData: {a: one}'), secret('type: Opaque')).changes).toEqual(['removed data.a']);
		expect(
			compareYaml(secret('stringData: {a: one}\ndata: {a: b3RoZXI=}'), secret('data: {a: b25l}\ntype: Opaque'))
				.changes,
		).toEqual([]);
	});
});

describe('fields present only in the live resource', () => {
	const account = (rest: string): string => `apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: a${rest}}`;
	const labels = {'f:metadata': {'f:labels': {'.': {}, 'f:x': {}}}};

	it('reports a Helm-owned field that is no longer in the manifest', () => {
		expect(
			summarizeWithManagers(account(''), account(', labels: {x: y}'), {
				manager: 'helm',
				operation: 'Apply',
				fields: labels,
			}).changes,
		).toEqual(['added metadata.labels.x']);
		expect(
			summarizeWithManagers(account(''), account(', labels: {x: y}'), {manager: 'helm', fields: labels}).changes,
		).toEqual(['added metadata.labels.x']);
	});

	it('reports a Helm-owned list item that is no longer in the manifest', () => {
		const fields = {
			'f:spec': {
				'f:template': {
					'f:spec': {
						'f:containers': {
							'k:{"name":"web"}': {'f:env': {'k:{"name":"OLD"}': {'.': {}, 'f:name': {}, 'f:value': {}}}},
						},
					},
				},
			},
		};
		expect(
			summarizeWithManagers(deployment(''), deployment('env: [{name: OLD, value: "1"}]'), {
				manager: 'helm',
				operation: 'Apply',
				fields,
			}).changes,
		).toEqual([`added ${web}.env`]);
		expect(
			summarizeWithManagers(
				deployment('env: [{name: NEW, value: "1"}]'),
				deployment('env: [{name: NEW, value: "1"}, {name: OLD, value: "1"}]'),
				{manager: 'helm', operation: 'Apply', fields},
			).changes,
		).toEqual([`added ${web}.env[name=OLD]`]);
	});

	it('reports no drift for a field that another manager owns or shares', () => {
		expect(
			summarizeWithManagers(
				account(''),
				account(', labels: {x: y}'),
				{manager: 'helm', operation: 'Apply', fields: {'f:metadata': {}}},
				{manager: 'kubectl-label', fields: labels},
			),
		).toMatchObject({changes: [], extras: ['metadata.labels.x by kubectl-label']});
		expect(
			summarizeWithManagers(
				account(''),
				account(', labels: {x: y}'),
				{manager: 'helm', operation: 'Apply', fields: labels},
				{manager: 'flux', operation: 'Apply', fields: labels},
			),
		).toMatchObject({changes: [], extras: ['metadata.labels.x by flux']});
	});

	it('splits an added mapping by field only when it has several managers', () => {
		const ownedFields = (...names: readonly string[]): JsonValue => ({
			'f:spec': {
				'f:template': {
					'f:spec': {'f:securityContext': Object.fromEntries(names.map(name => [`f:${name}`, {}]))},
				},
			},
		});
		const live = deployment('', 'securityContext: {runAsUser: 1, fsGroup: 2}');
		expect(
			summarizeWithManagers(deployment(''), live, {
				manager: 'a',
				fields: ownedFields('.', 'runAsUser', 'fsGroup'),
			}).extras,
		).toEqual([`${spec}.securityContext by a`]);
		expect(
			summarizeWithManagers(
				deployment(''),
				live,
				{manager: 'a', fields: ownedFields('.', 'runAsUser')},
				{manager: 'b', fields: ownedFields('fsGroup')},
			).extras,
		).toEqual([`${spec}.securityContext.runAsUser by a`, `${spec}.securityContext.fsGroup by b`]);
	});

	it('warns about a leftover Helm-owned field that has a default', () => {
		const service = (more: string): string =>
			`apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {ports: [{port: 80}]${more}}`;
		expect(
			summarizeWithManagers(service(''), service(', type: NodePort'), {
				manager: 'helm',
				operation: 'Apply',
				fields: {'f:spec': {'f:type': {}}},
			}),
		).toMatchObject({changes: [], extras: ['spec.type by helm'], warnings: ['left-behind']});
	});

	it('reports no drift for possible CRD defaults', () => {
		const widget = (rest: string): string =>
			`apiVersion: shop.example.test/v1\nkind: Widget\nmetadata: {name: a}\nspec: {size: 3${rest}}`;
		const fields = {'f:spec': {'.': {}, 'f:size': {}, 'f:mode': {}}};
		expect(summarizeWithManagers(widget(''), widget(', mode: fast'), {manager: 'helm', fields}).changes).toEqual(
			[],
		);
		expect(
			summarizeWithManagers(widget(''), widget(', mode: fast'), {manager: 'helm', operation: 'Apply', fields})
				.changes,
		).toEqual(['added spec.mode']);
		const route = (rule: string): string =>
			`apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: a}\nspec: {rules: [${rule}]}`;
		expect(
			summarizeWithManagers(
				route('{backendRefs: [{name: a, port: 80}]}'),
				route('{backendRefs: [{name: a, port: 80, weight: 1, kind: Service}], matches: [{path: {value: /}}]}'),
				{manager: 'helm', operation: 'Apply', fields: {'f:spec': {'f:rules': {}}}},
			),
		).toMatchObject({
			changes: [],
			extras: [
				'spec.rules[0].backendRefs[0].weight',
				'spec.rules[0].backendRefs[0].kind',
				'spec.rules[0].matches',
			],
		});
	});

	it('matches custom resource list items by the keys in managedFields', () => {
		const widget = (...parts: readonly string[]): string =>
			`apiVersion: shop.example.test/v1\nkind: Widget\nmetadata: {name: a}\nspec: {parts: [${parts.map(part => `{id: ${part}, size: 1}`).join(', ')}]}`;
		const part = (id: string): JsonValue => ({[`k:{"id":"${id}"}`]: {'.': {}, 'f:id': {}, 'f:size': {}}});
		expect(
			summarizeWithManagers(
				widget('a', 'b'),
				widget('x', 'b', 'a'),
				{
					manager: 'helm',
					operation: 'Apply',
					fields: {'f:spec': {'f:parts': {...(part('a') as object), ...(part('b') as object)}}},
				},
				{manager: 'operator', fields: {'f:spec': {'f:parts': part('x')}}},
			),
		).toMatchObject({changes: [], extras: ['spec.parts[id=x] by operator'], normalizers: ['order']});
		expect(compareYaml(widget('a', 'b'), widget('x', 'a', 'b')).changes).toEqual(['added spec.parts[0]']);
	});

	it('matches finalizers by value', () => {
		expect(compareYaml(account(', finalizers: [a/b]'), account(', finalizers: [c/d, a/b]'))).toMatchObject({
			changes: [],
			extras: ['metadata.finalizers[=c/d]'],
		});
		expect(compareYaml(account(', finalizers: [a/b]'), account(', finalizers: []')).changes).toEqual([
			'removed metadata.finalizers[=a/b]',
		]);
	});
});

describe("the release's field manager", () => {
	it('prefers helm, then the manager that owns the most manifest fields', () => {
		const account = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: a, labels: {a: b}}';
		const labels = {'f:metadata': {'f:labels': {'f:a': {}}}};
		expect(
			compareResources(
				yaml(account),
				withManagedFields(
					account,
					{manager: 'argocd-controller', operation: 'Apply', fields: labels},
					{manager: 'x', fields: {}},
				),
			).releaseManager,
		).toBe('argocd-controller');
		expect(
			compareResources(
				yaml(account),
				withManagedFields(
					account,
					{manager: 'argocd-controller', operation: 'Apply', fields: labels},
					{manager: 'helm', fields: {}},
				),
			).releaseManager,
		).toBe('helm');
		expect(compareResources(yaml(account), yaml(account)).releaseManager).toBeNull();
	});
});

describe('arbitrary resources', () => {
	const kinds = [
		'v1/Secret',
		'v1/ConfigMap',
		'v1/Service',
		'apps/v1/Deployment',
		'rbac.authorization.k8s.io/v1/ClusterRole',
		'shop.example.test/v1/Widget',
	];
	const part = fc.jsonValue({maxDepth: 4}) as fc.Arbitrary<JsonValue>;
	const side = fc.record({metadata: part, spec: part, data: part, stringData: part, rules: part}, {requiredKeys: []});

	it('never throws and finds no drift between identical resources', () => {
		fc.assert(
			fc.property(fc.constantFrom(...kinds), side, side, (kind, one, other) => {
				const head = {
					apiVersion: kind.slice(0, kind.lastIndexOf('/')),
					kind: kind.slice(kind.lastIndexOf('/') + 1),
				};
				const {stringData: _, ...served} = one;
				expect(compareResources({...one, ...head}, {...other, ...head}).warnings).toBeInstanceOf(Array);
				expect(summarizeComparison(compareResources({...served, ...head}, {...served, ...head}))).toMatchObject(
					{changes: [], extras: []},
				);
			}),
			{numRuns: 300},
		);
	});
});

describe('whole resources', () => {
	it('warns about a terminating resource and an API version mismatch', () => {
		const budget = (version: string, more = ''): string =>
			`apiVersion: policy/${version}\nkind: PodDisruptionBudget\nmetadata: {name: a${more}}\nspec: {minAvailable: 1}`;
		expect(
			compareYaml(budget('v1beta1'), budget('v1', ', deletionTimestamp: "2026-11-02T03:14:09Z"')),
		).toMatchObject({changes: [], warnings: ['terminating', 'other-version']});
	});

	it('handles a manifest document that is not a mapping', () => {
		expect(summarizeComparison(compareResources('text', yaml('{a: b}'))).changes).toEqual(['changed ']);
		expect(summarizeComparison(compareResources(null, yaml('{a: b}'))).changes).toEqual(['added ']);
	});
});
