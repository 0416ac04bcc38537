const fileErrorMessages: Readonly<Record<string, string>> = {
	EACCES: 'permission denied',
	EPERM: 'permission denied',
	EROFS: 'the file system is read-only',
	ENOSPC: 'the disk is full',
	EDQUOT: 'disk quota exceeded',
	ENOENT: 'it does not exist',
	EEXIST: 'it already exists',
	EISDIR: 'it is a directory',
	ENOTDIR: 'part of the path is not a directory',
	ELOOP: 'too many levels of symbolic links',
	ENAMETOOLONG: 'its name is too long',
	EMFILE: 'too many files are open',
	ENFILE: 'too many files are open',
	EIO: 'disk I/O error',
	ESTALE: 'stale network file handle',
};

/** Returns a system error code such as `ENOENT`, or null if the error has none. */
export const getFileErrorCode = (error: unknown): string | null => error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : null;

/**
 * Returns the cause for a message such as `Cannot read FILE: it does not exist`. Unrecognized errors keep their
 * original message.
 */
export const describeFileError = (error: unknown): string => {
	const code = getFileErrorCode(error);
	return (code === null ? undefined : fileErrorMessages[code]) ?? (error instanceof Error ? error.message : String(error));
};
