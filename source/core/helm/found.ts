/** The Helm binary that was found. `supported`: Helm 3.14 or newer, or Helm 4. */
export type HelmFound = {
	readonly path: string;
	readonly version: string;
	readonly major: number;
	readonly minor: number;
	readonly supported: boolean;
};
