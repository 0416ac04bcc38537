import {Buffer} from 'node:buffer';
import type {Release} from '../../helm/types.ts';
import {getObjectList} from '../../kubernetes/object-fields.ts';
import {getObjectField, getStringField, isApiObject, parseJson} from '../../shared/json.ts';

type ChartFile = {readonly name: string; readonly text: string};

/** Decodes the stored chart's files whose path passes the filter. Helm does not store subcharts. */
export function readChartFiles({json}: Release, isWanted: (path: string) => boolean): readonly ChartFile[] {
	const record = parseJson(json);
	const chart = isApiObject(record) ? getObjectField(record, 'chart') : {};
	return [...getObjectList(chart, 'templates'), ...getObjectList(chart, 'files')].flatMap(file => {
		const name = getStringField(file, 'name') ?? '';
		return isWanted(name)
			? [{name, text: Buffer.from(getStringField(file, 'data') ?? '', 'base64').toString()}]
			: [];
	});
}

/** Joins the manifests in the stored chart's `crds/` directory, like `helm show crds`. */
export const readChartCrds = (release: Release): string =>
	release.json.includes('"crds')
		? readChartFiles(release, path => /^crds\/.*\.(?:ya?ml|json)$/iv.test(path))
				.map(
					({name, text}) =>
						`---\n# Source: ${name.replaceAll(/\s/gv, ' ')}\n${text}${text.endsWith('\n') ? '' : '\n'}`,
				)
				.join('')
		: '';
