/**
 * The binaries that the cluster tests run, pinned as Go modules or conda-forge packages.
 *
 * Each project has a separate module, because a shared one would change Helm's dependency versions. Both Helm binaries
 * are named `helm`, because Helm 4 uses its file name as the field manager.
 */
import process from 'node:process';

export type Tool = {
	readonly id: string;
	/** The Go module's directory in `test/cluster/tools`. */
	readonly module: string;
	readonly package: string;
	readonly version: string;
	/** Whether it is installed from conda-forge instead of being built. */
	readonly isPackaged?: boolean;
	/** The name of the built binary. */
	readonly file: string;
	/** Linker flags that stamp the version: without them Helm 4 reports no release version. */
	readonly stamp: string;
	/** Arguments that print the version. */
	readonly ask: readonly string[];
	/**
	 * How closely an installed binary must match `version`. Helm must match exactly, because tests assert its behavior.
	 */
	readonly alike: 'major' | 'minor' | 'patch';
};

/** Compiling the newest version takes about six minutes on two cores. conda-forge has an older one. */
const kubernetesReleases = {
	packaged: {version: 'v1.34.3', isPackaged: true, stamp: ''},
	newest: {
		version: 'v1.37.2',
		isPackaged: false,
		stamp: '-X k8s.io/component-base/version.gitVersion=v1.37.2 -X k8s.io/component-base/version.gitMajor=1 -X k8s.io/component-base/version.gitMinor=37',
	},
} as const;

const selectKubernetesRelease = () => {
	const name = process.env['HELM_TRIAGE_TEST_KUBERNETES'] ?? 'packaged';
	if (name !== 'packaged' && name !== 'newest') {
		throw new Error(`HELM_TRIAGE_TEST_KUBERNETES must be "packaged" or "newest", but is "${name}".`);
	}

	return kubernetesReleases[name];
};

const kubernetes = {...selectKubernetesRelease(), module: 'kube', ask: ['--version'], alike: 'minor'} as const;

export const tools = [
	{
		id: 'helm3',
		module: 'helm3',
		package: 'helm.sh/helm/v3/cmd/helm',
		version: 'v3.22.0',
		file: 'helm',
		stamp: '-X helm.sh/helm/v3/internal/version.version=v3.22.0',
		ask: ['version', '--short'],
		alike: 'patch',
	},
	{
		id: 'helm4',
		module: 'helm4',
		package: 'helm.sh/helm/v4/cmd/helm',
		version: 'v4.3.1',
		file: 'helm',
		stamp: '-X helm.sh/helm/v4/internal/version.version=v4.3.1',
		ask: ['version', '--short'],
		alike: 'patch',
	},
	// The etcd 3.4 of conda-forge delays kwok's watches.
	{
		id: 'etcd',
		module: 'etcd',
		package: 'go.etcd.io/etcd/server/v3',
		version: 'v3.7.3',
		file: 'etcd',
		stamp: '',
		ask: ['--version'],
		alike: 'major',
	},
	{
		...kubernetes,
		id: 'kubectl',
		package: 'k8s.io/kubernetes/cmd/kubectl',
		file: 'kubectl',
		ask: ['version', '--client'],
	},
	{...kubernetes, id: 'kube-apiserver', package: 'k8s.io/kubernetes/cmd/kube-apiserver', file: 'kube-apiserver'},
	{
		...kubernetes,
		id: 'kube-controller-manager',
		package: 'k8s.io/kubernetes/cmd/kube-controller-manager',
		file: 'kube-controller-manager',
	},
	{...kubernetes, id: 'kube-scheduler', package: 'k8s.io/kubernetes/cmd/kube-scheduler', file: 'kube-scheduler'},
	{
		id: 'kwok',
		module: 'kwok',
		package: 'sigs.k8s.io/kwok/cmd/kwok',
		version: 'v0.8.0',
		file: 'kwok',
		stamp: '',
		ask: ['--version'],
		alike: 'minor',
	},
] as const satisfies readonly Tool[];

/** Used only for comparison in benchmarks. */
export const k9s: Tool = {
	id: 'k9s',
	module: 'k9s',
	package: 'github.com/derailed/k9s',
	version: 'v0.50.16',
	file: 'k9s',
	stamp: '-X github.com/derailed/k9s/cmd.version=v0.50.16',
	ask: ['version', '--short'],
	alike: 'minor',
};

/** Needed only by the Flux tests and the demo recorder. It cannot print its version, so it is always built. */
export const helmController: Tool = {
	id: 'helm-controller',
	module: 'helm-controller',
	package: 'github.com/fluxcd/helm-controller',
	version: 'v1.4.5',
	file: 'helm-controller',
	stamp: '',
	ask: ['--version'],
	alike: 'patch',
};

export type ToolId = (typeof tools)[number]['id'];

/** Binary paths by tool ID. */
export type Programs = Readonly<Record<ToolId, string>>;
