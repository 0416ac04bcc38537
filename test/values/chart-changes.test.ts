/** Values across a new major version of a chart. */
import {describe, expect, it} from 'vitest';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {Mapping} from '../../source/shared/json.ts';
import {fail, ok} from '../../source/shared/result.ts';
import {triage} from '../../source/triage/evaluate.ts';
import {createExperiment, type RenderSession} from '../../source/values/experiment.ts';
import {formatField} from '../../source/values/fields.ts';
import {findSuspects, isReportable} from '../../source/values/ignored.ts';
import {formatValuePath} from '../../source/values/paths.ts';
import {findMistypedValues} from '../../source/values/template-error.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLog} from '../support/builders/log.ts';
import {buildHistory} from '../support/builders/record.ts';
import {wording} from '../support/wording.ts';
import {buildRelease, configMap} from './release.ts';

describe('a renamed value', () => {
	const config = {server: {level: 'debug'}};
	const previous = buildRelease({
		config,
		template: '{{ .Values.server.level }}',
		defaults: {server: {level: 'info'}},
		manifest: configMap('debug'),
	});
	const findSuspect = (defaults: Mapping, template: string, hasPrevious = true) => {
		const manifest = configMap('info').replace('{name: web}', '{name: web, namespace: shop}');
		const release = buildRelease({config, defaults, template, manifest, version: '2.0.0'});
		return findSuspects({release, previous: hasPrevious ? previous : null, defaults})[0]!;
	};

	const defaults = {process: {level: 'info', ports: {server: {}}}};
	const template = '{{ .Values.process.level }} {{ toJson .Values.process.ports.server }}';

	it('is traced to its field although the namespace became explicit', () => {
		const {changes, intended} = findSuspect(defaults, template);
		expect(changes.map(change => formatField(change))).toEqual(['ConfigMap/web data.setting']);
		expect(intended).toEqual({path: ['process', 'level'], mistake: 'renamed'});
	});

	it('is not moved into a map that accepts any key', () => {
		expect(findSuspect(defaults, template, false).intended).toBeNull();
		expect(findSuspect({ports: {server: {}}}, '{{ toJson .Values.ports.server }}').intended).toBeNull();
	});
});

describe('a value that a library chart may read', () => {
	const chart = {template: '{{ include "common.all" . }}', dependencies: [{name: 'common'}]};

	it('is not reported for resembling a key of the library', () => {
		const defaults = {common: {probes: {}}};
		const release = buildRelease({...chart, defaults, config: {probes: {liveness: {enabled: true}}}});
		expect(findSuspects({release, previous: null, defaults}).filter(item => isReportable(item))).toEqual([]);
	});

	it.each<[Mapping, string, string, boolean]>([
		[{extra: 'retention.hours=72\n'}, String.raw`"retention.hours=72\nid=1"`, 'id=1', true],
		[{extra: {'retention.hours': 72}}, String.raw`"retention.hours=72\nid=1"`, 'id=1', true],
		[{extra: 'retention.hours=72\n'}, 'retention.hours=72', 'id=1\n  moved: retention.hours=72', false],
		[{extra: {audit: true}}, 'true', 'false', false],
	])('is reported if %j left the defaults and its text the manifest: %j → %j', (config, before, after, isLost) => {
		const previous = buildRelease({...chart, config, defaults: {extra: {}}, manifest: configMap(before)});
		const release = buildRelease({...chart, config, version: '2.0.0', manifest: configMap(after)});
		expect(findSuspects({release, previous, defaults: {}}).map(item => isReportable(item))).toEqual([isLost]);
	});
});

describe('a value whose type has changed', () => {
	const supplied = {web: {expose: true, port: 80}, admin: {expose: {public: true}}, hosts: 'a.example.test'};
	const indexError = `at <index $site.expose "public">: error calling index: can't index item of type bool`;

	it.each([
		[indexError, ['web.expose']],
		["at <$config.expose.default>:\n    can't evaluate field default in type interface {}", ['web.expose']],
		["at <.Values.hosts>: range can't iterate over a.example.test", ['hosts']],
		["at <.Values.other.expose.public>: can't evaluate field public in type bool", []],
		['at <$site.port>: nil pointer evaluating interface {}.port', []],
	])('is found from %j', (message, keys) => {
		expect(findMistypedValues(message, supplied).map(path => formatValuePath(path))).toEqual(keys);
	});

	const first = {revision: 1, config: {web: {expose: true}, team: 'blue'}, chartValues: {web: {expose: true}}};

	it('is named by triage with the log', () => {
		const log = buildLog(
			`Error: UPGRADE FAILED: template: web/templates/a.yaml:1:9: executing "web/templates/a.yaml" ${indexError}`,
		);
		expect(triage(buildFacts(buildHistory(first), log)).findings[0]?.title).toEqual(wording('web.expose'));
	});

	it.each([
		[{public: true}, false],
		[false, true],
	])('counts as lost only if the new default %j has the same shape', (expose, isLost) => {
		const history = buildHistory(first, {revision: 2, config: {team: 'blue'}, chartValues: {web: {expose}}});
		expect(triage(buildFacts(history)).findings.some(({row}) => row === 'values-lost')).toBe(isLost);
	});
});

it.each([
	[ok('v1.36.2-eks-1'), '--kube-version=v1.36.2-eks-1'],
	[fail('forbidden', 'Denied.'), '--kube-version=1.33.0'],
])('renders for the version that the cluster reports: %j', async (version, flag) => {
	const flags: string[] = [];
	const session: RenderSession = {
		helm: {
			async template(request) {
				flags.push(...request.flags);
				return ok('');
			},
		},
		cluster: {discover: async () => fail('not-found', 'No discovery.'), version: async () => version},
		redactor: createRedactor(new Uint8Array(32)),
	};
	await createExperiment(session, buildRelease({}), new AbortController().signal)({a: 1});
	expect(new Set(flags)).toEqual(new Set([flag]));
});
