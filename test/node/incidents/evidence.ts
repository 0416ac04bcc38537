/** Incidents that no catalogue of causes explains, with model-labelled answers. The deciding fact is in the evidence. */
import {expect} from 'vitest';
import type {OptionId, Triage} from '../../../source/triage/types.ts';
import {apply} from '../../cluster/harness/trial.ts';
import {issueCertificate} from '../../support/builders/certificate.ts';
import {resource} from '../../support/builders/manifests.ts';
import {eventually, image, request, waitForRestarts, workload} from '../harness/applications.ts';
import type {Steps} from './incidents.ts';
import {application, passwordVariable, postgres, redis, routineChanges, serve} from './programs.ts';

/** The output of `triage -o json`. */
export type Answer = Pick<Triage, 'findings' | 'evidence' | 'recommended'>;

export type EvidenceIncident = {
	readonly reproduce: (steps: Steps) => Promise<void>;
	readonly check: (answer: Answer) => void;
	/** The option of the first finding that restores the service, if one does. */
	readonly fix?: OptionId;
	readonly isHealthy?: true;
	/** A recording would contain a private key. */
	readonly isUnrecorded?: true;
};

const web = (command: readonly string[], env: readonly object[] = []): object[] =>
	application('web', {port: 8080, env, container: {command}});

const startRedis = `[ $(hostname) = cache-0 ] || set -- --replicaof cache-0.peers 6379
exec redis-server --dir /tmp --protected-mode no "$@"`;

const cache = (replicas: number): object[] => [
	resource('v1', 'Service', 'peers', {spec: {clusterIP: 'None', selector: {app: 'cache'}, ports: [{port: 6379}]}}),
	...application('cache', {
		kind: 'StatefulSet',
		port: 6379,
		spec: {replicas, serviceName: 'peers'},
		container: {command: ['sh', '-c', startRedis]},
	}),
];

const nginx = (server: string): readonly string[] => [
	'sh',
	'-c',
	`cat >/tmp/nginx.conf <<END
daemon off; user root; error_log stderr; events {}
http { access_log /dev/stdout; server {
${server}
} }
END
exec nginx -c /tmp/nginx.conf`,
];

const webhookServer = `import base64, http.server, json, ssl
patch = [{"op": "replace", "path": "/spec/containers/0/resources", "value": {"limits": {"memory": "16Mi"}}}]
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        review["response"] = {"uid": review.pop("request")["uid"], "allowed": True, "patchType": "JSONPatch",
                              "patch": base64.b64encode(json.dumps(patch).encode()).decode()}
        self.send_response(200); self.send_header("Content-Type", "application/json"); self.end_headers()
        self.wfile.write(json.dumps(review).encode())
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER); tls.load_cert_chain("/tmp/crt", "/tmp/key")
server = http.server.ThreadingHTTPServer(("", 8443), Handler)
server.socket = tls.wrap_socket(server.socket, server_side=True)
server.serve_forever()`;

/** Lowers the memory limit of new pods with any of these `app` labels. The key never leaves its container. */
async function startWebhooks(steps: Steps, apps: Readonly<Record<string, string>>): Promise<void> {
	const {kubectl, namespace} = steps.trial;
	const start = `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=hook \
-addext subjectAltName=DNS:hook.${namespace}.svc -keyout /tmp/key -out /tmp/crt && exec python3 -c "$0"`;
	const container = {
		command: ['sh', '-c', start, webhookServer],
		readinessProbe: {tcpSocket: {port: 8443}, periodSeconds: 2},
	};
	await apply(steps.trial, ...workload('hook', {port: 8443, container}));
	await kubectl(['rollout', 'status', 'deployment/hook', '--timeout=3m']);
	const {stdout: certificate} = await kubectl(['exec', 'deployment/hook', '--', 'cat', '/tmp/crt']);
	const {stdout: uid} = await kubectl(['get', `namespace/${namespace}`, '-o=jsonpath={.metadata.uid}']);
	const configurations = Object.entries(apps).map(([name, app]) =>
		resource('admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', `${namespace}-${name}`, {
			metadata: {ownerReferences: [{apiVersion: 'v1', kind: 'Namespace', name: namespace, uid}]},
			webhooks: [
				{
					name: `${name}.example.test`,
					admissionReviewVersions: ['v1'],
					sideEffects: 'None',
					namespaceSelector: {matchLabels: {'kubernetes.io/metadata.name': namespace}},
					objectSelector: {matchLabels: {app}},
					rules: [{apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods']}],
					clientConfig: {service: {namespace, name: 'hook', port: 8443}, caBundle: btoa(certificate)},
				},
			],
		}),
	);
	await apply(steps.trial, ...configurations);
	await eventually('the webhook to change a pod', async () => {
		const run = ['run', 'trial', `--image=${image}`, '--labels=app=web', '--dry-run=server', '-o=json'];
		const {stdout} = await kubectl(run, {mayFail: true});
		return stdout.includes('16Mi');
	});
}

export const evidenceIncidents: Readonly<Record<string, EvidenceIncident>> = {
	'secret-rotated': {
		async reproduce({trial, install, waitForFailedRequests}) {
			const env = [{...passwordVariable, name: 'REDISCLI_AUTH'}];
			const server = redis(6379, '--requirepass', '$(REDISCLI_AUTH)');
			const answer = 'redis.Redis("cache", password=os.environ["REDISCLI_AUTH"]).echo("teapot").decode()';
			await install([
				resource('v1', 'Secret', 'db', {data: {password: '{{ .Values.dbPassword | b64enc }}'}}),
				...workload('cache', {...server, container: {...server.container, env}}),
				...web(serve('import redis', answer), env),
			]);
			const password = 'second-Pw-27y';
			await trial.kubectl([
				'exec',
				'deployment/cache',
				'--',
				'redis-cli',
				'config',
				'set',
				'requirepass',
				password,
			]);
			await trial.kubectl(['patch', 'secret/db', `--patch=${JSON.stringify({stringData: {password}})}`]);
			await waitForFailedRequests();
		},
		check({findings: [finding], recommended}) {
			expect(recommended?.id).toBe('restart');
			expect(finding).toMatchObject({
				cause: {code: 'config-not-reloaded', resource: {name: 'web'}},
				changes: [{resource: {kind: 'Secret', name: 'db'}, manager: 'kubectl-patch'}],
			});
		},
		fix: 'restart',
	},
	'dependency-adds-replicas': {
		async reproduce({deploy, install, waitForFailedRequests}) {
			const answer = 'redis.Redis(os.environ["CACHE_HOST"]).incr("visits") and "teapot"';
			await deploy('cache', cache(1), '--wait');
			await install(web(serve('import redis', answer), [{name: 'CACHE_HOST', value: 'cache'}]));
			await deploy('cache', cache(4), routineChanges, '--wait');
			await waitForFailedRequests();
		},
		check(answer) {
			const [finding] = answer.findings;
			expect(finding).toMatchObject({cause: {code: 'dependency-changed'}, upstream: {name: 'cache'}});
			expect(finding?.changes?.[0]).toMatchObject({
				resource: {name: 'cache'},
				revision: 2,
				path: 'spec.replicas',
			});
			expect(answer.evidence.log[0]?.message).toContain('read only replica');
		},
		fix: 'fix',
	},
	'errors-ended-by-rollback': {
		async reproduce({trial, major, install, upgrade, waitUntilServing}) {
			const connect = 'psycopg2.connect(host="db", user="shop", dbname="postgres", connect_timeout=5)';
			const read = (column: string): string =>
				`(cursor := ${connect}.cursor()).execute("SELECT ${column} FROM items") or cursor.fetchone()[0]`;
			await install([...postgres(), ...web(serve('import psycopg2', read('v1')), [passwordVariable])]);
			await upgrade([...postgres(), ...web(serve('import psycopg2', read('v2')), [passwordVariable])], '--wait');
			await eventually('ten errors in the log of the database', async () => {
				await request(trial, 'web:8080');
				const {stdout} = await trial.kubectl(['logs', 'statefulset/db', '--container=db']);
				return stdout.split('does not exist').length > 10;
			});
			await trial.helm(major, ['rollback', 'shop', '1', '--wait']);
			await waitUntilServing();
		},
		check({findings, evidence}) {
			expect(findings.filter(({severity}) => severity !== 'info')).toEqual([]);
			expect(evidence.log.find(({message}) => message.includes('"v2" does not exist'))?.status).toBe('past');
		},
		isHealthy: true,
	},
	'certificate-expired': {
		async reproduce({trial, deploy}) {
			const {crt, key} = issueCertificate(Date.now() - 86_400_000, Date.now() + 20_000);
			const server = 'listen 8443 ssl; ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key;';
			const resources = [
				resource('v1', 'Secret', 'tls', {data: {'tls.crt': btoa(crt), 'tls.key': btoa(key)}}),
				...application('web', {
					port: 8443,
					container: {command: nginx(server), volumeMounts: [{name: 'tls', mountPath: '/tls'}]},
					pod: {volumes: [{name: 'tls', secret: {secretName: 'tls'}}]},
				}),
			];
			await deploy('shop', resources, '--wait');
			await eventually('a client to refuse the certificate', async () => {
				const curl = ['curl', '-sS', '--cacert', '/tls/tls.crt', 'https://web:8443/'];
				const {stderr} = await trial.kubectl(['exec', 'deployment/web', '--', ...curl], {mayFail: true});
				return stderr.includes('has expired');
			});
		},
		check({findings: [finding]}) {
			expect(finding?.cause).toMatchObject({code: 'certificate-expired', resource: {name: 'tls'}});
			expect(finding?.changes ?? []).toEqual([]);
		},
		isUnrecorded: true,
	},
	'network-policy-outside-release': {
		async reproduce(steps) {
			const answer = 'urllib.request.urlopen(os.environ["BACKEND_URL"], timeout=1).read().decode()';
			const backend = serve('import time', 'os.path.exists("/tmp/isolated") and time.sleep(900) or "teapot"');
			await steps.install([
				...workload('backend', {port: 8080, container: {command: backend}}),
				...web(serve('import urllib.request', answer), [{name: 'BACKEND_URL', value: 'http://backend:8080'}]),
			]);
			const spec = {podSelector: {matchLabels: {app: 'backend'}}, policyTypes: ['Ingress']};
			await apply(steps.trial, resource('networking.k8s.io/v1', 'NetworkPolicy', 'isolate', {spec}));
			// The test node does not enforce policies.
			await steps.trial.kubectl(['exec', 'deployment/backend', '--', 'touch', '/tmp/isolated']);
			await steps.waitForFailedRequests();
		},
		check({findings: [finding]}) {
			expect(finding).toMatchObject({
				cause: {code: 'network-policy-denies-call'},
				changes: [{resource: {kind: 'NetworkPolicy', name: 'isolate'}}],
			});
		},
	},
	'proxy-cannot-resolve': {
		async reproduce({install, upgrade, waitForFailedRequests}) {
			const resources = (location: string): object[] => [
				...workload('backend', {port: 8080, container: {command: serve()}}),
				...web(nginx(`listen 8080;\nlocation / { ${location} }`)),
			];
			await install(resources('proxy_pass http://backend:8080;'));
			// The resolver of nginx ignores search domains.
			const resolver = 'resolver $(sed -n "s/^nameserver //p" /etc/resolv.conf);';
			const pass = String.raw`set \$target http://backend:8080; proxy_pass \$target;`;
			await upgrade(resources(`${resolver} ${pass}`), '--wait');
			await waitForFailedRequests();
		},
		check({findings: [finding], evidence}) {
			expect(finding?.title).toContain('backend could not be resolved');
			expect(finding?.changes?.[0]?.revision).toBe(2);
			expect(evidence.settings).toMatchObject([{topic: 'call', mismatch: false}]);
		},
		fix: 'rollback',
	},
	'token-not-mounted': {
		async reproduce({install, upgrade, waitForCrashes}) {
			const setup = `if not os.path.isfile("/var/run/secrets/kubernetes.io/serviceaccount/token"):
    raise RuntimeError("Service token file does not exist.")`;
			const resources = (automountServiceAccountToken: boolean): object[] => [
				resource('v1', 'ServiceAccount', 'shop', {automountServiceAccountToken}),
				...application('web', {
					port: 8080,
					container: {command: serve(setup)},
					pod: {serviceAccountName: 'shop'},
				}),
			];
			await install(resources(true));
			await upgrade(resources(false));
			await waitForCrashes('token file');
		},
		check({findings: [finding]}) {
			expect(finding?.title).toContain('token file does not exist');
			expect(finding?.changes?.[0]).toMatchObject({revision: 2, path: 'automountServiceAccountToken'});
		},
		fix: 'rollback',
	},
	'webhook-lowers-limit': {
		async reproduce(steps) {
			const {trial, install} = steps;
			await install(web(serve('cache = b"x" * (40 << 20)')));
			await trial.kubectl(['set', 'resources', 'deployment/web', '--limits=memory=256Mi']);
			await trial.kubectl(['rollout', 'status', 'deployment/web', '--timeout=3m']);
			await startWebhooks(steps, {guardrails: 'web', mesh: 'other'});
			await trial.kubectl(['delete', 'pod', '--selector=app=web']);
			await waitForRestarts(trial, 'web');
		},
		check({findings: [finding], evidence, recommended}) {
			expect(finding?.cause?.code).toBe('oom-killed');
			expect(recommended).toBeNull();
			expect(finding?.title).toMatch(/256Mi.*-guardrails/v);
			expect(JSON.stringify(evidence)).not.toContain('-mesh');
		},
	},
};
