/** The terminal that the UI runs in. Tests supply their own streams. */
export type Terminal = {
	readonly stdout: NodeJS.WriteStream;
	readonly stdin: NodeJS.ReadStream;
	readonly environment: Readonly<Record<string, string | undefined>>;
	/** The frame rate limit. During rapid input, each key press is rendered with the next frame. */
	readonly maxFps: number;
};
