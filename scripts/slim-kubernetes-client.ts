/* eslint-disable require-unicode-regexp -- esbuild compiles filters as Go regular expressions, which have no `v` flag */
import type {Plugin} from 'esbuild';

const buildThrowingStub = (...names: readonly string[]): string => `
const leftOut = function () {
	throw new Error('This part of the Kubernetes client is left out of the bundle');
};
export {${names.map(name => `leftOut as ${name}`).join(', ')}};
`;

const buildAuthProviderStub = (name: string): string => `export class ${name} { isAuthProvider() { return false; } }`;

/**
 * Stubs for the imports of the Kubernetes client's `dist/config.js` that we never use.
 * We only call `loadFromOptions` and `applyToHTTPSOptions` on `KubeConfig`. That needs neither the typed API, undici,
 * the YAML parser, HTTP proxies nor authenticators other than the file-based one. A stubbed function throws an
 * explanatory error if it is called.
 */
const stubs: Readonly<Record<string, string>> = {
	undici: buildThrowingStub('Agent', 'ProxyAgent'),
	'js-yaml': buildThrowingStub('load'),
	hpagent: buildThrowingStub('HttpProxyAgent', 'HttpsProxyAgent'),
	socks: buildThrowingStub('SocksClient'),
	'./gen/index.js': buildThrowingStub('createConfiguration', 'ServerConfiguration'),
	'./middleware.js': buildThrowingStub('setHeaderMiddleware'),
	'./azure_auth.js': buildAuthProviderStub('AzureAuth'),
	'./gcp_auth.js': buildAuthProviderStub('GoogleCloudPlatformAuth'),
	'./oidc_auth.js': buildAuthProviderStub('OpenIDConnectAuth'),
	'./exec_auth.js': buildAuthProviderStub('ExecAuth'),
};

/** The 19 modules for SOCKS proxy support are evaluated on first use instead of at startup. */
const lazyModules: Readonly<Record<string, string>> = {
	'socks-proxy-agent':
		"Object.defineProperty(exports, 'SocksProxyAgent', {enumerable: true, get: () => require('socks-proxy-agent').SocksProxyAgent});",
};

const isClientConfigModule = (importer: string): boolean =>
	importer.replaceAll('\\', '/').endsWith('@kubernetes/client-node/dist/config.js');

/**
 * An esbuild plugin that shrinks the cluster connection chunk to a tenth of its size, saving about 140 ms of CPU time
 * in every command that connects to a cluster.
 */
export const slimKubernetesClient: Plugin = {
	name: 'slim-kubernetes-client',
	setup({onResolve, onLoad}) {
		// One callback for each import, so that the build reports the one that the client no longer has.
		for (const name of Object.keys({...stubs, ...lazyModules})) {
			const namespace = Object.hasOwn(stubs, name) ? 'left-out' : 'on-first-use';
			onResolve({filter: new RegExp(`^${name}$`)}, ({path, importer, resolveDir}) =>
				isClientConfigModule(importer)
					? {path, namespace, sideEffects: false, pluginData: resolveDir}
					: undefined,
			);
		}

		onLoad({filter: /./, namespace: 'left-out'}, ({path}) => ({contents: stubs[path]!, loader: 'js'}));
		onLoad({filter: /./, namespace: 'on-first-use'}, ({path, pluginData}) => ({
			contents: lazyModules[path]!,
			loader: 'js',
			resolveDir: pluginData as string,
		}));
	},
};
