import {formatFieldPath} from '../../../shared/field-path.ts';
import type {FieldChange} from '../../../values/fields.ts';
import type {Facts, ResourceReference} from '../../types.ts';
import type {Cause} from '../../causes/types.ts';

const isInside = (path: string, parent: string): boolean =>
	path.startsWith(parent) && ['', '.', '['].includes(path.charAt(parent.length));

/** Lists the keys of the changed values that a render has shown to set a field. Empty until the chart is rendered. */
export const findValuesForField = (
	{values}: Facts,
	{kind, name}: Pick<ResourceReference, 'kind' | 'name'>,
	path: string,
): readonly string[] =>
	[...(values?.fieldsByKey ?? [])]
		.filter(([, fields]) =>
			fields.some(field => {
				const other = formatFieldPath(field.path);
				return field.kind === kind && field.name === name && (isInside(path, other) || isInside(other, path));
			}),
		)
		.map(([key]) => key);

/** Whether one of the fields can cause a failure. */
export const touchesFailure = (fields: readonly FieldChange[], {suspects}: Cause): boolean =>
	suspects.some(({resource: {kind, name}, path}) =>
		fields.some(field => field.kind === kind && field.name === name && path?.test(formatFieldPath(field.path))),
	);
