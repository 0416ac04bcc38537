import {formatFieldPath} from '../../../shared/field-path.ts';
import type {RenderedChange} from '../../../values/fields.ts';
import type {Cause} from '../../causes/types.ts';

/** Whether one of the fields can cause a failure. */
export const touchesFailure = (fields: readonly RenderedChange[], {suspects}: Cause): boolean =>
	suspects.some(({resource: {kind, name}, path}) =>
		fields.some(field => field.kind === kind && field.name === name && path?.test(formatFieldPath(field.path))),
	);
