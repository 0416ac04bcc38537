/** `supported` is true for Helm 3.14 or newer and Helm 4. */
export type HelmBinary = {
	readonly path: string;
	readonly version: string;
	readonly major: number;
	readonly minor: number;
	readonly supported: boolean;
};
