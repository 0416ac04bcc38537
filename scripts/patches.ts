/** Makes the build fail when an update of a dependency leaves a patch without effect. */
import type {Plugin, PluginBuild} from 'esbuild';

export function replaceRequired(source: string, search: string, replacement: string): string {
	if (!source.includes(search)) {
		throw new Error(`The patch no longer applies: ${JSON.stringify(search)} was not found. Update or remove it.`);
	}

	return source.replace(search, () => replacement);
}

/** Reports an error for each `onResolve` or `onLoad` callback of the plugin that handled nothing. */
export const requireEveryHook = ({name, setup}: Plugin): Plugin => ({
	name,
	async setup(build: PluginBuild): Promise<void> {
		const unused = new Set<{readonly filter: RegExp}>();
		const track = <Arguments, Result>(
			options: {readonly filter: RegExp},
			callback: (arguments_: Arguments) => Result | Promise<Result>,
		): ((arguments_: Arguments) => Promise<Result>) => {
			unused.add(options);
			return async arguments_ => {
				const result = await callback(arguments_);
				if (result !== undefined) {
					unused.delete(options);
				}

				return result;
			};
		};

		await setup({
			...build,
			onResolve(options, callback) {
				build.onResolve(options, track(options, callback));
			},
			onLoad(options, callback) {
				build.onLoad(options, track(options, callback));
			},
		});
		build.onEnd(() => ({
			errors: Array.from(unused, ({filter}) => ({
				pluginName: name,
				text: `The patch no longer applies: nothing matched ${String(filter)}. Update or remove it.`,
			})),
		}));
	},
});
