/**
 * Formats seconds as a Go duration such as `5m0s` or `0m0.25s`. A positive value is at least 1 ms, because zero has a
 * special meaning in Helm.
 */
export const formatGoDuration = (seconds: number): string => {
	const milliseconds = seconds > 0 ? Math.max(1, Math.round(seconds * 1000)) : 0;
	const minutes = Math.floor(milliseconds / 60_000);
	return `${minutes}m${(milliseconds - (minutes * 60_000)) / 1000}s`;
};
