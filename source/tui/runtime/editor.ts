import {readFile, writeFile} from 'node:fs/promises';
import process from 'node:process';
import {execa} from 'execa';
import {fail, ok, type Result} from '../../shared/result.ts';
import {quoteCommand} from '../../helm/command.ts';
import {withWorkspace} from '../../helm/workspace.ts';

/** Opens YAML in the user's editor. As in git, the variable is a shell command, such as `code --wait`. */
export const editText = async (
	text: string,
	environment: Readonly<Record<string, string | undefined>>,
): Promise<Result<string>> =>
	withWorkspace({}, async ({values: file}) => {
		const isWindows = process.platform === 'win32';
		const editor = [environment['VISUAL'], environment['EDITOR']].find(Boolean) ?? (isWindows ? 'notepad' : 'vi');
		await writeFile(file, text);
		const {failed, exitCode, signal} = await execa(`${editor} ${isWindows ? `"${file}"` : quoteCommand([file])}`, {
			shell: true,
			stdio: 'inherit',
			env: environment,
			reject: false,
		});
		return failed
			? fail(
					'declined',
					`The editor (${editor}) ended with status ${exitCode ?? signal}. Nothing was changed.`,
					'If it did not start, set EDITOR to an installed editor.',
				)
			: ok(await readFile(file, 'utf8').catch(() => ''));
	});
