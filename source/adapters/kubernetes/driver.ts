import {fail, ok, type Result} from '../../core/problem/problem.ts';

const storageDriverAliases: Readonly<Record<string, 'secret' | 'configmap'>> = {
	'': 'secret',
	secret: 'secret',
	secrets: 'secret',
	configmap: 'configmap',
	configmaps: 'configmap',
};

/**
 * Resolves the storage driver from `--driver`, then `HELM_DRIVER`, defaulting to Secrets.
 *
 * Helm accepts exactly these case-sensitive spellings (`pkg/action/action.go`, verified on 3.22.0 and 4.3.1). Fails
 * with `driver-unsupported` for unknown drivers and for `sql` and `memory`, which store releases outside the cluster.
 */
export const resolveDriver = (flag: string | null, environment: Readonly<Record<string, string | undefined>>): Result<'secret' | 'configmap'> => {
	const driverName = flag ?? environment['HELM_DRIVER'] ?? '';
	const settingName = flag === null ? 'HELM_DRIVER' : '--driver';
	const driver = Object.hasOwn(storageDriverAliases, driverName) && (flag === null || driverName !== '') ? storageDriverAliases[driverName] : undefined;
	if (driver !== undefined) {
		return ok(driver);
	}

	const hint = 'If the releases are in the cluster, pass --driver secret or --driver configmap.';
	switch (driverName) {
		case 'sql': {
			return fail('driver-unsupported', `${settingName} is sql: Helm keeps these releases in a PostgreSQL database, which helm-triage cannot read yet.`, hint);
		}

		case 'memory': {
			return fail('driver-unsupported', `${settingName} is memory: Helm keeps these releases in its own process, so there is nothing to read.`, hint);
		}

		default: {
			return fail('driver-unsupported', `${settingName} is "${driverName}", which is not a Helm storage driver. Helm accepts secret, secrets, configmap, configmaps, memory and sql.`, hint);
		}
	}
};
