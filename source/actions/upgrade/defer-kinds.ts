/**
 * Lets Helm's dry run render resources whose CRD the plan has yet to apply. Helm rejects a kind that is not served, so
 * the templates print those resources as comments, which are turned back into resources afterward.
 */
import {Buffer} from 'node:buffer';
import {createHash} from 'node:crypto';
import type {ChartFiles, Release} from '../../helm/types.ts';
import {getApiGroup} from '../../kubernetes/resource-name.ts';
import type {ServedKind} from '../../kubernetes/types.ts';

const marker = '# helm-triage-deferred: ';

const isManifestTemplate = (name: string): boolean => /(?:^|\/)templates\/(?:.*\/)?(?!_|NOTES\.txt$)[^/]+$/u.test(name);

/** A dry run does not check the kinds of hooks, and Helm must see their annotation, so they stay as they are. */
function wrapTemplate(text: string, kinds: readonly ServedKind[]): string {
	const name = `"helm-triage.${createHash('sha256').update(text).digest('hex')}"`;
	const list = kinds.map(({apiVersion, kind}) => JSON.stringify(`${getApiGroup(apiVersion)}/${kind}`)).join(' ');
	return [
		`{{ define ${name} }}${text}{{ end }}`,
		`{{ range $index, $text := regexSplit "(?m)^---" (include ${name} .) -1 }}{{ if $index }}---{{ end }}`,
		'{{ $object := fromYaml $text }}',
		'{{ $kind := printf "%s/%v" (toString $object.apiVersion | splitList "/" | first) $object.kind }}',
		`{{ if and (has $kind (list ${list})) (not (regexMatch "helm.sh/hook.?:" $text)) }}`,
		`\n${marker}{{ b64enc $text }}\n{{ else }}{{ $text }}{{ end }}{{ end }}`,
	].join('');
}

/** The result is only ever rendered for a preview. Definitions cannot be nested, so a file that has one is left alone. */
export const deferKinds = (chart: ChartFiles, kinds: readonly ServedKind[]): ChartFiles =>
	kinds.length === 0
		? chart
		: Object.fromEntries(
				Object.entries(chart).map(([name, data]) => [
					name,
					isManifestTemplate(name) && !/\{\{-?\s*(?:define|block)\s/u.test(atob(data))
						? btoa(wrapTemplate(atob(data), kinds))
						: data,
				]),
			);

export const restoreDeferredKinds = (release: Release): Release =>
	release.manifest.includes(marker)
		? {
				...release,
				manifest: release.manifest.replaceAll(new RegExp(`^${marker}(\\S+)$`, 'gmu'), (_line, data: string) =>
					Buffer.from(data, 'base64').toString().replaceAll('<no value>', ''),
				),
			}
		: release;
