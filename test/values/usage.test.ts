import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {inspectChart, summarizeTemplates} from '../../source/values/inspect-chart.ts';
import {getUsage} from '../../source/values/usage.ts';
import {buildRelease} from './release.ts';

const getVerdict = (template: string, key: string) =>
	getUsage(inspectChart(buildRelease({template})), key.split('.')).verdict;

describe('the values that a template reads', () => {
	it.each([
		'{{ .Values.a.b }}',
		'{{- (($.Values).a).b | quote -}}',
		'{{ with .Values.a }}{{ .b }}{{ end }}',
		'{{ with .Values.a }}{{ if 0 }}{{ else if 0 }}{{ else }}{{ end }}{{ .b }}{{ end }}{{ .c }}',
		'{{ with .Values.a }}{{ with .x }}{{ else }}{{ .b }}{{ end }}{{ end }}',
		'{{ $v := .Values.a | default dict }}{{ $v.b }}',
		'{{ $v := "" }}{{ if 1 }}{{ $v = .Values.a }}{{ end }}{{ $v.b }}',
		'{{ index .Values "a" "b" }}',
		'{{ dig "a" "b" "}}" .Values.AsMap }}',
		'{{ range $k, $v := .Values }}{{ $v.b }}{{ end }}',
		'{{ range list "a" "z" }}{{ (get $.Values .).b }}{{ end }}',
		'{{ define "t" }}{{ .x.b }}{{ end }}{{ include "t" (dict "x" .Values.a "root" $) }}',
		'{{ if lookup "v1" "Secret" "" "" }}{{ .Values.a.b }}{{ end }}',
		'{{/* }} {{ .Values.a.c }} */}} .Values.a.c {{ .Values.a.b }}',
	])('are a.b but not a.c in %s', template => {
		expect([getVerdict(template, 'a.b'), getVerdict(template, 'a.c')]).toEqual(['read', 'unread']);
	});

	it.each([
		['{{ toYaml .Values.a }}', 'read'],
		['{{ range .Values.a }}{{ . }}{{ end }}', 'read'],
		['{{ toYaml .Values | sha256sum }}', 'unknown'],
		['{{ include "library.name" . }}', 'unknown'],
		['{{ index .Values.a .Release.Name }}', 'unknown'],
		['{{ $d := dict }}{{ $_ := merge $d .Values.a }}{{ toYaml $d }}', 'unknown'],
		['{{ define "t" }}{{ include "t" .a }}{{ end }}{{ include "t" .Values }}', 'unknown'],
	])('leave any key under a open in %s', (template, verdict) => {
		expect(getVerdict(template, 'a.c')).toBe(verdict);
	});

	it('are unknown if a dict grows without bounds', () => {
		const doubled = '{{ $d := dict "x" $d "y" $d }}'.repeat(60);
		expect(getVerdict(`{{ $d := .Values.a }}${doubled}{{ include "t" $d }}`, 'a.c')).toBe('unknown');
	});

	it('are the same in the summary for a snapshot, which has no other text', () => {
		const template =
			'otter {{ .Values.a | default "otter" }} {{ range .Values.b }}{{ if .c }}{{ end }}{{ end }} {{ toYaml .Values }}';
		const release = buildRelease({template});
		const summary = atob(summarizeTemplates(release)[0]!['data'] as string);
		expect(inspectChart(buildRelease({template: summary}))).toEqual(inspectChart(release));
		expect(summary).not.toContain('otter');
	});

	it('are still found before invalid syntax', () => {
		const tokens = '{{ }} ( ) | " ` /* end else with range define include dict index $v := = . .Values.x "t"'.split(
			' ',
		);
		fc.assert(
			fc.property(fc.array(fc.constantFrom(...tokens), {maxLength: 40, size: 'max'}), parts => {
				expect(getVerdict(`{{ .Values.a }}{{ ${parts.join(' ')}`, 'a')).toBe('read');
			}),
			{seed: 1, numRuns: 500},
		);
	});
});
