/* eslint-disable no-template-curly-in-string -- the inputs are shell code */
import {describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {Redactor} from '../../source/redact/types.ts';
import {parseReleaseJson} from '../../source/release/record/decode-payload.ts';
import type {JsonValue} from '../../source/shared/json.ts';

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const resource = (kind: string, content: Record<string, JsonValue>): string =>
	`---\n${stringify({apiVersion: 'v1', kind, metadata: {name: 'app-config'}, ...content})}`;
const secret = (content: string): string => resource('Secret', {data: {settings: base64(content)}});

const redactorFor = (record: Record<string, JsonValue>): Redactor => {
	const redactor = createRedactor(new Uint8Array(32));
	redactor.learnRelease(parseReleaseJson(JSON.stringify({name: 'app', ...record}))!);
	return redactor;
};

/** Redacts by structure and then line by line, as the Values tab does. */
const showValues = (config: JsonValue, manifest = ''): string => {
	const redactor = redactorFor({config, manifest});
	return stringify(redactor.json(config, ['config']))
		.split('\n')
		.map(line => redactor.text(line))
		.join('\n');
};

const uuid = '0263829a-89b6-fd95-4f72-baaf2fc64bc2';
const hiddenEntry = /^entry: ⟨#\w+⟩\n$/v;

describe('values rendered only into Secrets', () => {
	describe.each<[string, (entry: string | number) => string]>([
		['toYaml', entry => secret(stringify({nested: {entry}}))],
		['toJson', entry => secret(JSON.stringify({entry}))],
		['stringData', entry => resource('Secret', {stringData: {settings: `entry=${entry}\n`}})],
		['nested base64', entry => secret(`entry: ${base64(String(entry))}`)],
	])('through %s', (_, render) => {
		it.each([
			uuid,
			'tulip',
			482_913,
			'it\'s "a<b"',
			'first line\nsecond line\n',
			'long words '.repeat(12).trim(),
			`https://ping.example.test/${uuid}`,
			'https://ntfy.example.test/tulip',
		])('hides %j', entry => {
			expect(showValues({entry}, render(entry))).toMatch(hiddenEntry);
		});
	});

	it('hides a very short value only when it is a whole Secret value', () => {
		expect(showValues({entry: 'x7'}, secret('x7'))).toMatch(hiddenEntry);
		expect(showValues({entry: '5m'}, secret('wait: 5m'))).toBe('entry: 5m\n');
	});

	it('hides a value that was expanded by tpl', () => {
		expect(showValues({entry: `{{ .Release.Name }}/${uuid}`}, secret(`entry: app/${uuid}`))).toMatch(hiddenEntry);
	});

	it('shares learned secrets with the redactor of another thread', () => {
		const other = createRedactor(new Uint8Array(32));
		other.sync.apply(redactorFor({config: {entry: 'tulip'}, manifest: secret('flower=tulip')}).sync.take());
		expect(other.json({entry: 'tulip'}, ['config'])).toEqual({entry: other.fingerprint('tulip')});
	});

	it('covers hooks and chart defaults', () => {
		const redactor = redactorFor({
			chart: {values: {entry: uuid}},
			hooks: [{name: 'setup', manifest: secret(`entry: ${uuid}`)}],
		});
		expect(redactor.json({entry: uuid}, ['values'])).toEqual({entry: redactor.fingerprint(uuid)});
	});

	it('hides distinctive values in logs, but not words or host names', () => {
		const config = {entry: uuid, level: 'critical', host: 'db.example.test:5432'};
		const redactor = redactorFor({config, manifest: secret(stringify(config))});
		expect(redactor.text(`critical db.example.test:5432 rejected ${uuid}`)).toBe(
			`critical db.example.test:5432 rejected ${redactor.fingerprint(uuid)}`,
		);
	});

	it('keeps a value that another resource also contains', () => {
		expect(
			showValues({entry: uuid}, secret(`tenant=${uuid}`) + resource('ConfigMap', {data: {entry: uuid}})),
		).toContain(uuid);
	});

	it('keeps ports, switches, public links and the names of the Secret and its keys', () => {
		const config = {
			smtpPort: 2525,
			tls: true,
			url: 'http://prometheus:9090',
			runbookUrl: 'https://example.test/alerts/disk-full',
			target: 'app-config',
			file: 'settings',
		};
		expect(showValues(config, secret(stringify(config)))).toBe(stringify(config));
	});
});

describe('values under secret-like keys', () => {
	it.each<JsonValue>([
		{containerPorts: {webhook: 7000, token: 8443}},
		{webhook: 9443},
		{server: {secrets: ['etcd-client-cert']}},
		{env: [{secretName: 'kms', secretKey: 'access'}]},
		{auth: {existingSecretPasswordKey: 'pg-root', secretKeys: {adminPasswordKey: 'superuser-login'}}},
		{help: 'https://example.test/docs/webhook/troubleshooting-guide/#known-issues'},
		{start: 'export DB_PASSWORD="$(< "${DB_PASSWORD_FILE}")"\n'},
		{start: 'TOKEN="$(cat "$DIR/token" | tr -d "x")"\nPASSWORD=`cat /run/db`\n'},
		{start: 'PASSWORD="$1"\nTOKEN="${TOKEN:?must be set}"\nAPI_KEY="${OVERRIDE:-$FALLBACK}"\n'},
	])('keeps %j', config => {
		expect(showValues(config)).toBe(stringify(config));
	});

	it('keeps a key name that a secretKeyRef uses', () => {
		const pod = resource('Pod', {
			spec: {containers: [{env: [{name: 'A', valueFrom: {secretKeyRef: {name: 'db', key: 'superuser-login'}}}]}]},
		});
		expect(showValues({passwordKey: 'superuser-login'}, pod)).toBe('passwordKey: superuser-login\n');
	});

	it.each<[JsonValue, string]>([
		[{password: 7000}, '7000'],
		[{secretKey: 'tulip'}, 'tulip'],
		[{secretName: 's3', accessKey: 'app', secretKey: 'tulip'}, 'tulip'],
		[{secrets: {db: 'tulip'}}, 'tulip'],
		[{secrets: [uuid]}, uuid],
		[{url: 'https://example.test/webhook/open-the-garage-door'}, 'garage'],
		[{start: 'PASSWORD="$(tulip9!"\n'}, 'tulip'],
		[{start: 'PASSWORD="$(echo "tulip")"\n'}, 'tulip'],
		[{start: 'TOKEN="$(login --password=tulip9 "$HOST")"\n'}, 'tulip'],
	])('hides the credential in %j', (config, credential) => {
		expect(showValues(config)).not.toContain(credential);
	});
});
