/**
 * Describes Helm's release and chart structs, from `pkg/release`, `pkg/chart` and `pkg/time` in Helm 3.22.0 and
 * `pkg/release/v1`, `pkg/chart/v2` and `pkg/chart/common` in 4.3.1.
 * One field of the wrong type makes Helm skip the whole record. Null is accepted everywhere, unknown keys are ignored,
 * and keys are case-insensitive.
 */

/**
 * `bytes` is a base64 string, `time` is RFC 3339, `time-or-empty` also accepts `""`, and `nothing` accepts only null.
 * Helm 4 decodes a `throughMap` struct into an untyped map first, so even numbers under unknown keys must fit a float.
 */
export type GoType =
	| {
			readonly kind:
				| 'any'
				| 'string'
				| 'integer'
				| 'byte'
				| 'boolean'
				| 'bytes'
				| 'time'
				| 'time-or-empty'
				| 'nothing';
	  }
	| {readonly kind: 'list' | 'map'; readonly of: GoType}
	| {readonly kind: 'struct'; readonly fields: ReadonlyMap<string, GoStructField>; readonly throughMap: boolean};

/** `name` is the JSON key that Helm writes. `since` is the first Helm major version that defines the field. */
type GoStructField = {readonly name: string; readonly shape: GoType; readonly since: 3 | 4};

const goAny: GoType = {kind: 'any'};
const goString: GoType = {kind: 'string'};
const goInt: GoType = {kind: 'integer'};
const goBool: GoType = {kind: 'boolean'};
const goBytes: GoType = {kind: 'bytes'};
const goTime: GoType = {kind: 'time'};
const goTimeOrEmpty: GoType = {kind: 'time-or-empty'};
const defineGoSlice = (elementType: GoType): GoType => ({kind: 'list', of: elementType});
const defineGoMap = (elementType: GoType): GoType => ({kind: 'map', of: elementType});

/** Go matches keys with Unicode case folding, which also maps the long s to `s` and the Kelvin sign to `k`. */
export const foldKeyCase = (key: string): string =>
	key
		.replaceAll('\u{17F}', 's')
		.replaceAll('\u{212A}', 'k')
		.replaceAll(/[A-Z]+/gu, letters => letters.toLowerCase());

const defineGoStruct = (
	shared: Readonly<Record<string, GoType>>,
	onlyHelm4: Readonly<Record<string, GoType>> = {},
	throughMap = false,
): GoType => {
	const fields = new Map<string, GoStructField>();
	for (const [since, fieldTypes] of [
		[3, shared],
		[4, onlyHelm4],
	] as const) {
		for (const [name, shape] of Object.entries(fieldTypes)) {
			fields.set(foldKeyCase(name), {name, shape, since});
		}
	}

	return {kind: 'struct', fields, throughMap};
};

const chartFileStruct = defineGoStruct({name: goString, data: goBytes}, {modtime: goTime});

const chartDependencyStruct = defineGoStruct({
	name: goString,
	version: goString,
	repository: goString,
	condition: goString,
	tags: defineGoSlice(goString),
	enabled: goBool,
	'import-values': defineGoSlice(goAny),
	alias: goString,
});

const chartMetadataStruct = defineGoStruct({
	name: goString,
	home: goString,
	sources: defineGoSlice(goString),
	version: goString,
	description: goString,
	keywords: defineGoSlice(goString),
	maintainers: defineGoSlice(defineGoStruct({name: goString, email: goString, url: goString})),
	icon: goString,
	apiVersion: goString,
	condition: goString,
	tags: goString,
	appVersion: goString,
	deprecated: goBool,
	annotations: defineGoMap(goString),
	kubeVersion: goString,
	dependencies: defineGoSlice(chartDependencyStruct),
	type: goString,
});

const chartStruct = defineGoStruct(
	{
		metadata: chartMetadataStruct,
		lock: defineGoStruct({generated: goTime, digest: goString, dependencies: defineGoSlice(chartDependencyStruct)}),
		templates: defineGoSlice(chartFileStruct),
		values: defineGoMap(goAny),
		schema: goBytes,
		files: defineGoSlice(chartFileStruct),
	},
	{schemamodtime: goTime, modtime: goTime},
);

/** The elements are a Go interface type, which only null can be decoded into. */
const goInterfaceSlice = defineGoSlice({kind: 'nothing'});

const releaseInfoStruct = defineGoStruct(
	{
		first_deployed: goTimeOrEmpty,
		last_deployed: goTimeOrEmpty,
		deleted: goTimeOrEmpty,
		description: goString,
		status: goString,
		notes: goString,
		resources: defineGoMap(goInterfaceSlice),
	},
	{rollback_revision: goInt},
	true,
);

const hookExecutionStruct = defineGoStruct(
	{started_at: goTimeOrEmpty, completed_at: goTimeOrEmpty, phase: goString},
	{},
	true,
);

const hookStruct = defineGoStruct({
	name: goString,
	kind: goString,
	path: goString,
	manifest: goString,
	events: defineGoSlice(goString),
	last_run: hookExecutionStruct,
	weight: goInt,
	delete_policies: defineGoSlice(goString),
	output_log_policies: defineGoSlice(goString),
});

export const releaseStruct = defineGoStruct(
	{
		name: goString,
		info: releaseInfoStruct,
		chart: chartStruct,
		config: defineGoMap(goAny),
		manifest: goString,
		hooks: defineGoSlice(hookStruct),
		version: goInt,
		namespace: goString,
	},
	{apply_method: goString},
);
