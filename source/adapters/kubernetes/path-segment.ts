/**
 * Whether a name is safe as an API path segment. Names come from manifests, and `..` would allow path traversal
 * (apimachinery's `ValidatePathSegmentName`).
 */
export const isPathSegment = (name: string): boolean => name !== '' && name !== '.' && name !== '..' && !/[%\/]/v.test(name);

/** Every valid release name is also a valid label value. */
export const isLabelValue = (value: string): boolean => /^(?:[0-9a-z](?:[\w\-.]{0,61}[0-9a-z])?)?$/iv.test(value);
