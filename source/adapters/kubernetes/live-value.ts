import {isApiObject} from '../../core/object/api-value.ts';
import {truncateToDisplayDepth} from '../../core/record/nesting.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {ServedKind} from '../../ports/cluster.ts';

/**
 * Adds apiVersion and kind, which list items lack, and truncates nesting that is too deep to print. Returns null if the
 * value is not a Kubernetes resource.
 *
 * Integers beyond 2^53 have already been rounded by JSON parsing.
 */
export const normalizeLiveObject = (value: unknown, {apiVersion, kind}: ServedKind): JsonValue => isApiObject(value) && isApiObject(value['metadata'])
	? truncateToDisplayDepth({apiVersion, kind, ...value})
	: null;
