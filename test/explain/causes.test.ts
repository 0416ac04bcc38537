import {expect, it} from 'vitest';
import {describeFinding, findErrorCause} from '../../source/explain/causes.ts';
import {findChartError} from '../../source/explain/chart-errors.ts';
import {extractRejectionReason, findFailureOutcome, summarizeError} from '../../source/explain/error-text.ts';
import {explainLog} from '../../source/explain/explain-log.ts';
import {wording} from '../support/wording.ts';

const failed = 'Error: UPGRADE FAILED:';
const listCauses = (log: string) =>
	explainLog(log).map(finding => describeFinding(finding, String)?.code ?? finding.row);

it.each([
	[
		'secret-key-missing',
		`${failed} execution error at (db/templates/a.yaml:2:3):\nPASSWORDS ERROR: The secret "db" does not contain the key "admin"`,
	],
	['chart-check-failed', `${failed} execution error at (db/templates/a.yaml:2:3): host is required`],
	[
		'values-schema',
		`${failed} values don't meet the specifications of the schema(s) in the following chart(s):\ndb:\n- port: Invalid type`,
	],
	['template-error', `${failed} parse error at (db/templates/a.yaml:4): function "nope" not defined`],
	[
		'template-error',
		`${failed} template: db/templates/a.yaml:4:9: executing "db/templates/a.yaml" at <b64enc>: wrong type for value; expected string; got int64`,
	],
	['kube-version', `${failed} chart requires kubeVersion: >=1.30 which is incompatible with Kubernetes v1.28.1`],
	[
		'crd-outdated',
		`${failed} error validating "": error validating data: ValidationError(Widget.spec): unknown field "size" in test.example.v1.Widget.spec`,
	],
	[
		'crd-outdated',
		`${failed} failed to create typed patch object (a/b; example.test/v1, Kind=Widget): .spec.size: field not declared in schema`,
	],
	[
		'field-unknown',
		`${failed} failed to create typed patch object (a/b; networking.k8s.io/v1, Kind=Ingress): .spec.size: field not declared in schema`,
	],
	[
		'api-service-unavailable',
		`${failed} unable to retrieve the complete list of server APIs: example.test/v1: stale GroupVersion discovery`,
	],
	[
		'credentials-rejected',
		'Error: Kubernetes cluster unreachable: the server has asked for the client to provide credentials',
	],
	['cluster-unreachable', 'Error: Kubernetes cluster unreachable: dial tcp: i/o timeout'],
	['control-plane-transient', `${failed} etcdserver: no leader`],
	['webhook-certificate', `${failed} failed calling webhook "a.example.test": x509: certificate has expired`],
	['release-not-found', 'Error: release: "db" not found'],
	['release-not-found', `${failed} release not found`],
	['wait-timed-out', 'deploy: helm upgrade failed: timeout waiting for the condition'],
	['blank-value', 'Error: error validating "": error validating data: unknown object type "nil" in Secret.data.KEY'],
	[
		'merge-key-missing',
		`${failed} failed to create patch: map: map[value:a] does not contain declared merge key: name`,
	],
	['post-render-failed', `${failed} error while running post render on files: missing value`],
	['force-needs-server-side', `${failed} forceConflicts enabled when serverSideApply disabled`],
	['uninstall-incomplete', 'Error: uninstallation completed with 1 error(s): etcdserver: request timed out'],
	['uninstall-stuck', 'Error: uninstallation completed with 1 error(s): uninstall: Failed to purge the release'],
	['flux-nothing-to-uninstall', 'Helm uninstall failed: uninstall: Release not loaded: db: release: not found'],
	['wait-ended-early', `${failed} resource StatefulSet/a/db not ready. status: Failed, message: 1 pods have failed`],
	['name-in-use', 'Error: a release named db already exists.'],
	['forbidden', 'Error: configmaps is forbidden: User "ci" cannot list configmaps in the namespace "db"'],
	['resource-not-in-manifest', 'Error: no Secret with the name "db" found'],
	['flux-no-rollback-target', 'reason: MissingRollbackTarget'],
	['flux-retries-exhausted', 'db False Failed to upgrade after 3 attempt(s)'],
	['flux-dependency', "db False dependency 'infra/storage' is not ready"],
	['unschedulable', 'Warning FailedScheduling 0/4 nodes are available: 4 Insufficient cpu.'],
	['config-missing', 'Warning Failed kubelet Error: secret "db" not found'],
	['not-recognized', `${failed} release db failed, and has been rolled back due to atomic being set: something new`],
	['kube-version', 'Error: chart requires kubeVersion: >=1.30.0 which is incompatible with Kubernetes v1.28.3'],
	[
		'template-error',
		'==> Linting charts/api\n[INFO] Chart.yaml: icon is recommended\n[ERROR] templates/: parse error at (api/templates/app.yaml:3): unclosed action\n\nError: 1 chart(s) linted, 1 chart(s) failed',
	],
	['progress-deadline', 'error: deployment "api" exceeded its progress deadline'],
	[
		'crash-loop',
		'Warning  BackOff  2m (x10 over 5m)  kubelet  Back-off restarting failed container api in pod api-0_shop(1234)',
	],
	[
		'probe-failed',
		'Warning  Unhealthy  1m  kubelet  Readiness probe failed: Get "http://10.0.0.7:8080/ready": context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
	],
	[
		'unschedulable',
		'Warning  FailedScheduling  1m  default-scheduler  0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available',
	],
	[
		'image-pull',
		'Warning  Failed  1m  kubelet  Failed to pull image "harbour/api:1": rpc error: code = DeadlineExceeded desc = context deadline exceeded',
	],
	['image-pull', 'Error: ImagePullBackOff'],
	['flux-dependency', "dependency 'shop/database' is not ready"],
	['kube-version', 'Error: Failed to render chart: exit status 1: Error: chart requires kubeVersion'],
	[
		'progress-deadline',
		'kubectl rollout status deployment/ledger\nerror: deployment "ledger" exceeded its progress deadline',
	],
	[
		'unschedulable',
		'Warning  FailedScheduling  12s  default-scheduler  0/3 nodes are available: 3 Insufficient memory.',
	],
])('reports %s for %s', (code, log) => {
	expect(listCauses(log)).toEqual([code]);
});

it('reports pod events as the causes of a timeout, but not in a successful run', () => {
	const events = 'Warning Failed to pull image "db:9"\nWarning Back-off restarting failed container\n';
	expect(listCauses(`${events}${failed} context deadline exceeded`)).toEqual([
		'image-pull',
		'crash-loop',
		'wait-timed-out',
	]);
	expect(listCauses(`${events}STATUS: deployed`)).toEqual([]);
});

it('names a duplicate entry and leaves its values out of the summary', () => {
	const log = `${failed} The order in patch list:\n[map[name:B value:one]]\n doesn't match $setElementOrder list:\n[map[name:A] map[name:B] map[name:A]]`;
	expect(findErrorCause(explainLog(log)[0]!)?.title).toMatchInlineSnapshot(`"A list has a duplicate entry: A"`);
	expect(summarizeError(log)).toEqual(wording());
});

it('reports a failed automatic rollback', () => {
	const [finding] = explainLog(
		`${failed} an error occurred while rolling back the release. original upgrade error: context deadline exceeded`,
	);
	expect(findFailureOutcome(finding!.text)?.code).toBe('rollback-failed');
});

it.each([
	[
		'1 error occurred:\n\t* Service "a" is invalid: spec.ports[0].port: Invalid value: 0: must be positive',
		'must be positive',
	],
	['admission webhook "a" denied the request:\n\nrequire-team:\n  label is missing', wording()],
	['context deadline exceeded', null],
])('extracts the reason from %j', (text, reason) => {
	expect(extractRejectionReason(text)).toEqual(reason);
});

it.each([
	['chart-unavailable', 'Error: failed to download "shop/db" at version "9"'],
	['chart-unavailable', `${failed} chart "db" matching 9 not found in shop index`],
	['chart-access-denied', 'Error: failed to fetch https://example.test/db-1.tgz : 401 Unauthorized'],
	['chart-dependency-missing', `${failed} found in Chart.yaml, but missing in charts/ directory: db`],
	[undefined, 'Error: failed to download the Go toolchain'],
])('reports chart error %s, and no finding, for: %s', (code, log) => {
	expect(findChartError(log)?.code).toBe(code);
	expect(listCauses(log)).toEqual([]);
});
