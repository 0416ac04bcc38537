import path from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {
	resolveKubernetesTarget,
	type ClusterSelectionFlags,
	type KubernetesTarget,
} from '../../../source/kubernetes/connection/context.ts';
import {resolveKubeconfigSource} from '../../../source/kubernetes/kubeconfig/load.ts';
import {temporaryFolder, type TemporaryFolder} from '../auth/temporary-folder.ts';
import {wording} from '../../support/wording.ts';

const kubeconfig = (name: string, server: string, more = ''): string => `apiVersion: v1
kind: Config
clusters:
- name: ${name}
  cluster: {server: "${server}", certificate-authority-data: Q0E=, tls-server-name: api.${name}}
users:
- name: ${name}-user
  user: {token: secret-of-${name}}
contexts:
- name: ${name}
  context: {cluster: ${name}, user: ${name}-user${more}}
current-context: ${name}
`;

let folder: TemporaryFolder;
let one: string;
let two: string;

beforeEach(() => {
	folder = temporaryFolder();
	one = folder.write('one', kubeconfig('one', 'https://one.test:6443/', ', namespace: payments'));
	two = folder.write('two', kubeconfig('two', 'https://two.test'));
});

afterEach(() => {
	folder.remove();
});

const noFlags: ClusterSelectionFlags = {
	kubeconfig: null,
	context: null,
	namespace: null,
	allNamespaces: false,
	driver: null,
};

const resolve = (
	flags: Partial<ClusterSelectionFlags> = {},
	environment: Record<string, string | undefined> = {},
	serviceAccountDirectory = '/nowhere',
): ReturnType<typeof resolveKubernetesTarget> =>
	resolveKubernetesTarget({...noFlags, ...flags}, environment, serviceAccountDirectory);

const resolveTarget = (
	flags: Partial<ClusterSelectionFlags> = {},
	environment: Record<string, string | undefined> = {},
	serviceAccountDirectory = '/nowhere',
): KubernetesTarget => {
	const resolved = resolve(flags, environment, serviceAccountDirectory);
	if (!resolved.ok) {
		throw new Error(resolved.problem.message);
	}

	return resolved.value;
};

describe('kubeconfig selection', () => {
	it('ignores KUBECONFIG when --kubeconfig is set', () => {
		expect(resolveTarget({kubeconfig: two}, {KUBECONFIG: one})).toMatchObject({
			context: 'two',
			server: 'https://two.test',
			user: 'two-user',
			kubeconfigFiles: [two],
		});
	});

	it('merges KUBECONFIG files with the first taking priority and skips missing ones', () => {
		const shadow = folder.write('shadow', kubeconfig('two', 'https://shadow.test'));
		const joined = resolveTarget(
			{context: 'two'},
			{KUBECONFIG: ['/missing', one, '', two, shadow, one].join(path.delimiter)},
		);
		expect(joined).toMatchObject({context: 'two', server: 'https://two.test', kubeconfigFiles: [one, two, shadow]});
		expect(resolveTarget({}, {KUBECONFIG: `${one}${path.delimiter}${two}`}).context).toBe('one');
	});

	it('looks in USERPROFILE on Windows only', () => {
		const file = folder.write('.kube/config', '');
		expect(resolveKubeconfigSource(null, {HOME: '/missing', USERPROFILE: folder.path}, 'win32').paths).toEqual([
			file,
		]);
		expect(resolveKubeconfigSource(null, {USERPROFILE: folder.path}, 'linux').paths).toEqual([]);
	});

	it('falls back to ~/.kube/config', () => {
		folder.write('.kube/config', kubeconfig('home', 'https://home.test'));
		expect(resolveTarget({}, {HOME: folder.path}).context).toBe('home');
		expect(resolveTarget({}, {HOME: folder.path, KUBECONFIG: ''}).context).toBe('home');
	});

	it.each([
		['--kubeconfig', {kubeconfig: '/missing/config'}, {}, wording('/missing/config')],
		['KUBECONFIG', {}, {KUBECONFIG: '/missing/a:/missing/b'}, wording('/missing/a', '/missing/b')],
		['HOME', {}, {HOME: '/missing'}, wording('/missing/.kube/config')],
		['nothing', {}, {}, wording()],
	])('explains a missing kubeconfig when %s is set', (_name, flags, environment, message) => {
		expect(resolve(flags, environment)).toMatchObject({ok: false, problem: {code: 'kubeconfig-invalid', message}});
	});

	it('resolves relative file and plugin paths against the kubeconfig directory', () => {
		const file = folder.write(
			'deep/config',
			`
clusters: [{name: c, cluster: {server: 'https://c.test', certificate-authority: ca.crt}}]
users:
- name: u
  user: {client-certificate: certs/u.crt, client-key: /absolute/u.key, exec: {apiVersion: client.authentication.k8s.io/v1, command: ./bin/plugin}}
- {name: bare, user: {tokenFile: token, exec: {command: plugin}}}
contexts: [{name: x, context: {cluster: c, user: u}}, {name: bare, context: {cluster: c, user: bare}}]
current-context: x
`,
		);
		const base = path.dirname(file);
		const {access} = resolveTarget({kubeconfig: file});
		expect(access.cluster.caFile).toBe(path.join(base, 'ca.crt'));
		expect(access.user).toMatchObject({
			certFile: path.join(base, 'certs/u.crt'),
			keyFile: '/absolute/u.key',
			exec: {command: path.join(base, 'bin/plugin')},
		});
		expect(resolveTarget({kubeconfig: file, context: 'bare'}).access.user).toMatchObject({
			tokenFile: path.join(base, 'token'),
			exec: {command: 'plugin'},
		});
	});

	it.each([
		['invalid YAML', 'clusters: [', wording()],
		['the wrong kind', 'kind: Secret', wording()],
		['a list', '- a', wording()],
		['a duplicate name', 'users: [{name: a}, {name: a}]', wording()],
		['a non-list clusters field', 'clusters: {a: b}', wording()],
	])('rejects %s and names the file and reason', (_name, text, reason) => {
		const file = folder.write('bad', text);
		const resolved = resolve({}, {KUBECONFIG: file});
		expect(resolved).toMatchObject({ok: false, problem: {code: 'kubeconfig-invalid'}});
		expect(resolved.ok ? '' : resolved.problem.message).toContain(file);
		expect(resolved.ok ? '' : resolved.problem.message).toEqual(reason);
	});
});

describe('context selection', () => {
	it('prefers --context, then HELM_KUBECONTEXT, then current-context', () => {
		const environment = {KUBECONFIG: `${one}${path.delimiter}${two}`};
		expect(resolveTarget({context: 'two'}, {...environment, HELM_KUBECONTEXT: 'one'}).context).toBe('two');
		expect(resolveTarget({}, {...environment, HELM_KUBECONTEXT: 'two'}).context).toBe('two');
		expect(resolveTarget({}, {...environment, HELM_KUBECONTEXT: ''}).context).toBe('one');
	});

	it('lists the available contexts when the requested one is missing', () => {
		expect(resolve({context: 'three'}, {KUBECONFIG: `${one}${path.delimiter}${two}`})).toMatchObject({
			ok: false,
			problem: {code: 'kubeconfig-invalid', message: wording(), hint: wording()},
		});
	});

	it.each([
		[
			'no current-context',
			'contexts: [{name: a, context: {}}]',
			'No context is selected: FILE has no current-context.',
		],
		['an undefined current-context', 'current-context: b', 'The kubeconfig\'s current-context "b" does not exist.'],
		[
			'an undefined cluster',
			'current-context: a\ncontexts: [{name: a, context: {cluster: c}}]',
			'Context a refers to cluster "c", which no kubeconfig defines.',
		],
		[
			'an undefined user',
			'current-context: a\ncontexts: [{name: a, context: {cluster: c, user: u}}]\nclusters: [{name: c, cluster: {server: "https://x"}}]',
			'Context a refers to user "u", which no kubeconfig defines.',
		],
		[
			'no server',
			'current-context: a\ncontexts: [{name: a, context: {cluster: c}}]\nclusters: [{name: c, cluster: {}}]',
			'Context a has no server address.',
		],
		[
			'an unsupported URL scheme',
			'current-context: a\ncontexts: [{name: a, context: {cluster: c}}]\nclusters: [{name: c, cluster: {server: "ftp://x"}}]',
			'The server address "ftp://x" starts with ftp:, but only https: and http: are supported.',
		],
	])('rejects a kubeconfig with %s', (_name, text, message) => {
		const file = folder.write('bad', text);
		expect(resolve({kubeconfig: file})).toMatchObject({
			ok: false,
			problem: {code: 'kubeconfig-invalid', message: message.split('FILE').join(file)},
		});
	});

	it.each([
		['impersonated groups without a user', 'user: {as-groups: [a]}', wording()],
		['a token and a password', 'user: {token: a, password: b}', wording()],
		['a certificate without its key', 'user: {client-certificate-data: a}', wording()],
		['a plugin and an auth-provider', 'user: {exec: {command: a}, auth-provider: {name: oidc}}', wording()],
	])('rejects %s, as client-go does', (_name, user, reason) => {
		const file = folder.write(
			'bad',
			`current-context: a\ncontexts: [{name: a, context: {cluster: c, user: u}}]\nclusters: [{name: c, cluster: {server: 'https://x'}}]\nusers: [{name: u, ${user}}]`,
		);
		const resolved = resolve({kubeconfig: file});
		expect(resolved.ok ? '' : resolved.problem.message).toEqual(reason);
	});

	it('rejects a CA combined with insecure-skip-tls-verify', () => {
		const file = folder.write(
			'bad',
			'current-context: a\ncontexts: [{name: a, context: {cluster: c}}]\nclusters: [{name: c, cluster: {server: "https://x", insecure-skip-tls-verify: true, certificate-authority: f}}]',
		);
		const resolved = resolve({kubeconfig: file});
		expect(resolved.ok ? '' : resolved.problem.message).toEqual(wording());
	});

	it('defaults a server without a scheme to HTTP, as client-go does', () => {
		const file = folder.write(
			'plain',
			'current-context: a\ncontexts: [{name: a, context: {cluster: c}}]\nclusters: [{name: c, cluster: {server: "localhost:8001"}}]',
		);
		expect(resolveTarget({kubeconfig: file})).toMatchObject({server: 'http://localhost:8001', user: null});
	});

	it('keeps the server path and removes its trailing slash', () => {
		const file = folder.write('rancher', kubeconfig('rancher', 'https://rancher.test/k8s/clusters/c-1/'));
		expect(resolveTarget({kubeconfig: file}).server).toBe('https://rancher.test/k8s/clusters/c-1');
	});
});

describe('Helm environment overrides', () => {
	const access = (environment: Record<string, string>): KubernetesTarget['access'] =>
		resolveTarget({kubeconfig: one}, environment).access;

	it('overrides the server with HELM_KUBEAPISERVER and drops tls-server-name', () => {
		expect(access({HELM_KUBEAPISERVER: 'https://other.test'})).toMatchObject({
			server: 'https://other.test',
			cluster: {tlsServerName: null, caData: 'Q0E='},
		});
		expect(
			access({HELM_KUBEAPISERVER: 'https://other.test', HELM_KUBETLS_SERVER_NAME: 'name.test'}).cluster
				.tlsServerName,
		).toBe('name.test');
	});

	it('reads the token and the impersonated user and groups', () => {
		expect(access({HELM_KUBETOKEN: 't', HELM_KUBEASUSER: 'jane', HELM_KUBEASGROUPS: ' a,b, '}).user).toMatchObject({
			token: 't',
			impersonate: {user: 'jane', groups: ['a', 'b']},
		});
	});

	it("replaces the kubeconfig's TLS trust settings with a CA file or skip-verify", () => {
		expect(access({HELM_KUBECAFILE: '/ca.crt'}).cluster).toMatchObject({
			caFile: '/ca.crt',
			caData: null,
			insecure: false,
		});
		expect(access({HELM_KUBEINSECURE_SKIP_TLS_VERIFY: 'T'}).cluster).toMatchObject({
			caFile: null,
			caData: null,
			insecure: true,
		});
		expect(access({HELM_KUBEINSECURE_SKIP_TLS_VERIFY: 'yes'}).cluster).toMatchObject({
			caData: 'Q0E=',
			insecure: false,
		});
	});

	it('needs no kubeconfig for a server and a token', () => {
		expect(resolveTarget({}, {HELM_KUBEAPISERVER: 'https://other.test', HELM_KUBETOKEN: 't'})).toMatchObject({
			context: null,
			server: 'https://other.test',
			namespace: 'default',
		});
	});
});

describe('namespace selection', () => {
	it("lists all namespaces by default and resolves names in the context's namespace", () => {
		expect(resolveTarget({kubeconfig: one})).toMatchObject({namespace: 'payments', allNamespaces: true});
		expect(resolveTarget({kubeconfig: two})).toMatchObject({namespace: 'default', allNamespaces: true});
	});

	it('limits the scope to --namespace unless -A is also set', () => {
		expect(resolveTarget({kubeconfig: one, namespace: 'shop'})).toMatchObject({
			namespace: 'shop',
			allNamespaces: false,
		});
		expect(resolveTarget({kubeconfig: one, namespace: 'payments'})).toMatchObject({
			namespace: 'payments',
			allNamespaces: false,
		});
		expect(resolveTarget({kubeconfig: one, namespace: 'shop', allNamespaces: true})).toMatchObject({
			namespace: 'shop',
			allNamespaces: true,
		});
	});

	it("limits the scope to HELM_NAMESPACE only when it differs from the context's namespace", () => {
		expect(resolveTarget({kubeconfig: one}, {HELM_NAMESPACE: 'payments'})).toMatchObject({
			namespace: 'payments',
			allNamespaces: true,
		});
		expect(resolveTarget({kubeconfig: one}, {HELM_NAMESPACE: 'shop'})).toMatchObject({
			namespace: 'shop',
			allNamespaces: false,
		});
		expect(resolveTarget({kubeconfig: two}, {HELM_NAMESPACE: 'default'})).toMatchObject({
			namespace: 'default',
			allNamespaces: true,
		});
		expect(resolveTarget({kubeconfig: one, namespace: 'web'}, {HELM_NAMESPACE: 'shop'})).toMatchObject({
			namespace: 'web',
			allNamespaces: false,
		});
	});

	it('rejects an invalid namespace name', () => {
		expect(resolve({kubeconfig: one, namespace: '../x'})).toMatchObject({ok: false, problem: {code: 'usage'}});
		expect(resolve({kubeconfig: one}, {HELM_NAMESPACE: 'Shop'})).toMatchObject({
			ok: false,
			problem: {code: 'usage'},
		});
	});
});

describe('storage driver selection', () => {
	it.each([
		['', 'secret'],
		['secret', 'secret'],
		['secrets', 'secret'],
		['configmap', 'configmap'],
		['configmaps', 'configmap'],
	])('maps HELM_DRIVER=%s to %s', (driverName, driver) => {
		expect(resolveTarget({kubeconfig: one}, {HELM_DRIVER: driverName}).driver).toBe(driver);
	});

	it('prefers --driver over HELM_DRIVER', () => {
		expect(resolveTarget({kubeconfig: one, driver: 'configmap'}, {HELM_DRIVER: 'sql'}).driver).toBe('configmap');
	});

	it.each(['memory', 'Secret', 'bogus'])('rejects the unsupported driver %s', driverName => {
		const resolved = resolve({kubeconfig: one}, {HELM_DRIVER: driverName});
		expect(resolved).toMatchObject({ok: false, problem: {code: 'driver-unsupported'}});
		expect(resolved.ok ? '' : resolved.problem.message).toContain(
			`HELM_DRIVER is ${driverName === 'memory' ? driverName : `"${driverName}"`}`,
		);
	});
});

describe('in-cluster configuration', () => {
	const pod = {KUBERNETES_SERVICE_HOST: '10.0.0.1', KUBERNETES_SERVICE_PORT: '443'};

	it('uses the service account when there is no kubeconfig', () => {
		folder.write('account/token', 'pod-token');
		folder.write('account/ca.crt', 'CA');
		folder.write('account/namespace', 'runners\n');
		const serviceAccountDirectory = path.join(folder.path, 'account');
		expect(resolveTarget({}, pod, serviceAccountDirectory)).toMatchObject({
			context: null,
			server: 'https://10.0.0.1:443',
			namespace: 'runners',
			allNamespaces: true,
			access: {
				cluster: {caFile: path.join(serviceAccountDirectory, 'ca.crt')},
				user: {tokenFile: path.join(serviceAccountDirectory, 'token')},
			},
			helm: {arguments: []},
		});
		expect(
			resolveTarget(
				{},
				{...pod, KUBERNETES_SERVICE_HOST: 'fd00::1', POD_NAMESPACE: 'named'},
				serviceAccountDirectory,
			),
		).toMatchObject({server: 'https://[fd00::1]:443', namespace: 'named'});
	});

	it('uses the service account when the context only sets a namespace, and honors --as', () => {
		const tokenFile = folder.write('account/token', 'pod-token');
		const file = folder.write('partial', 'current-context: a\ncontexts: [{name: a, context: {namespace: shop}}]');
		expect(resolveTarget({kubeconfig: file, asUser: 'jane'}, pod, path.dirname(tokenFile))).toMatchObject({
			server: 'https://10.0.0.1:443',
			namespace: 'shop',
			access: {user: {tokenFile, impersonate: {user: 'jane'}}},
		});
	});

	it("prefers a kubeconfig and uses the pod's namespace only as a default", () => {
		folder.write('account/token', 'pod-token');
		folder.write('account/namespace', 'runners');
		const serviceAccountDirectory = path.join(folder.path, 'account');
		expect(resolveTarget({kubeconfig: one}, pod, serviceAccountDirectory)).toMatchObject({
			context: 'one',
			namespace: 'payments',
		});
		expect(resolveTarget({kubeconfig: two}, pod, serviceAccountDirectory)).toMatchObject({
			context: 'two',
			namespace: 'runners',
		});
	});
});

describe('connection settings passed to Helm', () => {
	it('converts environment overrides to flags, except for the token', () => {
		const {helm} = resolveTarget(
			{},
			{
				HOME: '/home/jane',
				PATH: '/bin',
				KUBECONFIG: `/missing${path.delimiter}${one}`,
				HELM_KUBECONTEXT: 'one',
				HELM_KUBEAPISERVER: 'https://other.test',
				HELM_KUBETOKEN: 't',
				HELM_KUBEASUSER: 'jane',
				HELM_KUBEASGROUPS: 'a,b',
				HELM_KUBECAFILE: '/ca.crt',
				HELM_KUBETLS_SERVER_NAME: 'name.test',
				HELM_NAMESPACE: 'shop',
				HELM_DRIVER: 'secrets',
				HELM_DEBUG: '1',
			},
		);
		expect(helm.arguments).toEqual([
			'--kube-context=one',
			'--kube-apiserver=https://other.test',
			'--kube-as-user=jane',
			'--kube-as-group=a',
			'--kube-as-group=b',
			'--kube-ca-file=/ca.crt',
			'--kube-tls-server-name=name.test',
		]);
		expect(helm.environment).toEqual({
			HOME: '/home/jane',
			PATH: '/bin',
			KUBECONFIG: one,
			HELM_KUBETOKEN: 't',
			HELM_DRIVER: 'secret',
			HELM_DEBUG: '1',
		});
	});

	it('passes an explicit --kubeconfig and keeps the token out of arguments', () => {
		const {helm} = resolveTarget(
			{kubeconfig: one},
			{HELM_KUBETOKEN: 't', HELM_KUBEINSECURE_SKIP_TLS_VERIFY: 'true'},
		);
		expect(helm.arguments).toEqual([
			`--kubeconfig=${one}`,
			'--kube-context=one',
			'--kube-insecure-skip-tls-verify=true',
		]);
		expect(helm.environment).toEqual({KUBECONFIG: one, HELM_KUBETOKEN: 't', HELM_DRIVER: 'secret'});
	});
});
