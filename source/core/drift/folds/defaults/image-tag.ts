/**
 * Whether an image uses the `latest` tag, explicitly or by default. A digest-only reference has no tag.
 *
 * As in Kubernetes' `parsers.ParseImageName`, the tag follows the last colon that has no slash after it.
 */
export const usesLatestTag = (image: string): boolean => {
	const [name = '', digest] = image.split('@');
	const tag = /:([^\/:]+)$/v.exec(name)?.[1];
	return tag === undefined ? digest === undefined : tag === 'latest';
};
