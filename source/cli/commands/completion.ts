import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import {buildReleaseRows} from '../../release/history/summaries.ts';
import {parseRecordName} from '../../release/record/storage-object.ts';
import {releaseParts} from '../../session/show-part.ts';
import type {FlagValues} from '../../shared/flags.ts';
import type {ExitCode} from '../../shared/result.ts';
import type {SafeText} from '../../shared/safe-text.ts';
import type {CliRuntime} from '../call.ts';
import {CommandError} from '../command-error.ts';
import {listCommandNames, loadCommand, type Command, type CommandRegistry, type Flag} from '../command.ts';
import {parseReleaseArgument} from '../parse/arguments.ts';
import {findFlag, findFlagAwaitingValue, getLongFlagNames, parseFlags, splitCommand} from '../parse/flags.ts';
import {globalFlags, parseSessionOptions} from '../parse/global-flags.ts';
import {getCommandFlags} from '../usage.ts';

/** Printed instead of candidates when the shell should complete file names. */
const filesDirective = ':files';

const lookupTimeoutMs = 3000;

// The scripts redirect standard input so that a credential plugin cannot prompt in the middle of a command line.
const completionScripts: ReadonlyMap<string, string> = new Map(
	Object.entries({
		bash: `_helm_triage() {
  # COMP_WORDS splits at = : and @, so split the line again at spaces only.
  local line="\${COMP_LINE:0:COMP_POINT}" words candidate
  IFS=$' \\t' read -a words <<< "$line"
  [[ $line == *[^\\\\][[:space:]] ]] && words+=('')
  local current="\${words[\${#words[@]}-1]}"
  local prefix="\${current%"$2"}"
  COMPREPLY=()
  while IFS= read -r candidate; do
    if [[ $candidate == ${filesDirective} ]]; then
      compopt -o default 2>/dev/null
    else
      COMPREPLY+=("\${candidate#"$prefix"}")
    fi
  done < <(helm-triage __complete -- "\${words[@]:1}" </dev/null 2>/dev/null)
}
# Bash 3.2 has no compopt, so it falls back to file names whenever there are no candidates.
if type compopt >/dev/null 2>&1; then
  complete -F _helm_triage helm-triage
else
  complete -o default -F _helm_triage helm-triage
fi`,
		zsh: `#compdef helm-triage
_helm-triage() {
  local -a candidates
  candidates=(\${(f)"$(helm-triage __complete -- "\${(@Q)words[2,CURRENT-1]}" "$PREFIX" </dev/null 2>/dev/null)"})
  if [[ $candidates[1] == ${filesDirective} ]]; then
    compset -P '--*='
    _files
  else
    compadd -a candidates
  fi
}
if [[ $funcstack[1] == _helm-triage ]]; then
  _helm-triage "$@"
else
  compdef _helm-triage helm-triage
fi`,
		fish: `function __helm_triage_complete
  set -l words (commandline -opc)
  set -e words[1]
  set -l current (commandline -ct)
  set -l candidates (helm-triage __complete -- $words "$current" </dev/null 2>/dev/null)
  if test "$candidates[1]" = ${filesDirective}
    # Fish completes file names for a command that it does not know.
    complete -C "__helm_triage_files $current"
  else
    string join \\n -- $candidates
  end
end
complete -c helm-triage -f -a '(__helm_triage_complete)'`,
	}),
);

export const completion: Command = {
	name: 'completion',
	summary: 'Print a completion script for bash, zsh or fish',
	usage: ['completion bash|zsh|fish'],
	notes: [
		'Completes commands, flags, release names, revisions, namespaces and rule IDs. ' +
			'Add the line for your shell to its startup file (for zsh, after compinit):',
		'  eval "$(helm-triage completion bash)"\n  source <(helm-triage completion zsh)\n  helm-triage completion fish | source',
	],
	flags: [],
	outputs: ['text'],
	async run({positionals, output}) {
		const script = completionScripts.get(positionals.join(' '));
		if (script === undefined) {
			const message =
				positionals.length === 0
					? 'completion requires a shell name.'
					: `Unsupported shell "${positionals.join(' ')}".`;
			throw new CommandError('usage', message, 'Choose bash, zsh or fish.');
		}

		output.print(script as SafeText);
		return 0;
	},
};

/** Prints the candidates for the last argument of `line`, one per line. Errors result in no candidates. */
export const printCompletions = async (
	line: readonly string[],
	commands: CommandRegistry,
	run: CliRuntime,
): Promise<ExitCode> => {
	const current = line.at(-1) ?? '';
	const typed = line.slice(0, -1).map(token => expandArgument(token, run.host.environment));
	const candidates = await findCandidates(typed, current, commands, run);
	// Bash inserts candidates unquoted, and names in a file of records can contain anything.
	const matches = candidates.filter(candidate => candidate.startsWith(current) && /^[\w\-./=@]+$/u.test(candidate));
	run.output.print(
		(candidates.includes(filesDirective)
			? filesDirective
			: [...new Set(matches)].toSorted().join('\n')) as SafeText,
	);
	return 0;
};

/** Shells pass arguments as typed, so `--kubeconfig ~/prod` and `-n "$NS"` arrive unexpanded. */
const expandArgument = (token: string, environment: CliRuntime['host']['environment']): string =>
	token
		.replaceAll(/["']/gu, '')
		.replace(/^~(?=\/)/u, '$HOME')
		.replaceAll(/\$\{?(?<name>\w+)\}?/gu, (text, name: string) => environment[name] ?? text);

type CompletionRequest = {
	readonly current: string;
	readonly positionals: readonly string[];
	readonly flags: FlagValues;
	readonly run: CliRuntime;
};

const findCandidates = async (
	typed: readonly string[],
	current: string,
	commands: CommandRegistry,
	run: CliRuntime,
): Promise<readonly string[]> => {
	const {command: name, tokens} = splitCommand(typed, globalFlags, listCommandNames(commands));
	const command = name === null ? null : await loadCommand(commands, name);
	const knownFlags = command === null ? globalFlags : getCommandFlags(command);
	const pendingFlag = findFlagAwaitingValue(tokens.at(-1) ?? '', knownFlags);
	const parsed = parseFlags(pendingFlag === undefined ? tokens : tokens.slice(0, -1), knownFlags, '');
	if (!parsed.ok) {
		return [];
	}

	const request = {...parsed.value, current, run};
	if (pendingFlag !== undefined) {
		return completeFlagValue(pendingFlag, request);
	}

	if (current.startsWith('-')) {
		const prefix = current.slice(0, current.indexOf('=') + 1);
		const flag = findFlag(prefix.slice(0, -1), knownFlags);
		const values =
			flag === undefined
				? knownFlags.flatMap(candidate => getLongFlagNames(candidate))
				: await completeFlagValue(flag, request);
		return values.map(value => (value === filesDirective ? value : prefix + value));
	}

	if (name === null || name === 'help') {
		const names = [...Object.keys(commands), 'help'];
		// Completing a command name should not wait for the cluster.
		return name === 'help' || names.some(candidate => candidate.startsWith(current))
			? names
			: completeRelease(request);
	}

	const placeholders = new Set(command?.usage.flatMap(usage => getPlaceholdersAt(usage, request.positionals.length)));
	const candidates = await Promise.all(
		[...placeholders].map(async placeholder => completeArgument(placeholder, request)),
	);
	return candidates.flat();
};

/** What a usage line expects at a position, so that a new command gets completion from its usage alone. */
const getPlaceholdersAt = (usage: string, position: number): readonly string[] => {
	const placeholders = usage.split(/ \[?-/u, 1)[0]!.split(' ').slice(1);
	const placeholder = placeholders[position] ?? placeholders.find(candidate => /(?:…|\.{3})\]?$/u.test(candidate));
	return placeholder?.replaceAll(/NAMESPACE\/|@REVISION|[.[\]…]/gu, '').split('|') ?? [];
};

const completeArgument = async (placeholder: string, request: CompletionRequest): Promise<readonly string[]> => {
	switch (placeholder) {
		case 'NAME': {
			return completeRelease(request);
		}

		case 'REVISION': {
			return listRevisions(request.positionals[0] ?? '', request);
		}

		case 'PART': {
			return releaseParts;
		}

		case 'RULE': {
			const {runbookRules} = await import('../../explain/catalog/runbook.ts');
			return runbookRules.map(({id}) => id);
		}

		default: {
			if (['FILE', 'PATH', 'DIR', 'SOURCE'].includes(placeholder)) {
				return [filesDirective];
			}

			return /^[a-z]/u.test(placeholder) ? [placeholder] : [];
		}
	}
};

const completeFlagValue = async (
	{name, value, choices}: Flag,
	request: CompletionRequest,
): Promise<readonly string[]> => {
	if (name === 'namespace') {
		const records = await listRecords(request, null);
		return records.flatMap(({namespace}) => namespace ?? []);
	}

	if (name === 'revision') {
		return listRevisions(
			request.positionals.find(argument => !(releaseParts as readonly string[]).includes(argument)) ?? '',
			request,
		);
	}

	// The NAME of a flag is a context, or a confirmation that the user must type.
	return choices.length > 0 || value === null || value === 'NAME' ? choices : completeArgument(value, request);
};

/** Offers bare names in the current namespace and, unless `-n` is set, NAMESPACE/NAME for every release. */
const completeRelease = async (request: CompletionRequest): Promise<readonly string[]> => {
	const {current, flags} = request;
	if (current.includes('@')) {
		const release = current.slice(0, current.indexOf('@'));
		const revisions = await listRevisions(release, request);
		return revisions.map(revision => `${release}@${revision}`);
	}

	const qualifier = current.includes('/') ? current.split('/', 1)[0]! : null;
	const records = await listRecords(request, qualifier ?? flags.text('namespace'));
	const local = records.find(({isLocal}) => isLocal)?.namespace;
	return buildReleaseRows(records.map(object => ({object, decoded: null}))).flatMap(({namespace, name}) => [
		...(namespace === null || namespace === local ? [name] : []),
		...(namespace !== null && (qualifier !== null || !flags.given('namespace')) ? [`${namespace}/${name}`] : []),
	]);
};

const listRevisions = async (argument: string, request: CompletionRequest): Promise<readonly string[]> => {
	const release = parseReleaseArgument(argument, {namespace: request.flags.text('namespace'), revisions: true});
	if (!release.ok) {
		return [];
	}

	const {namespace, name} = release.value;
	const records = await listRecords(request, namespace, name);
	return records
		.filter(({isLocal}) => namespace !== null || isLocal)
		.flatMap(record => parseRecordName(record.name)?.revision ?? [])
		.map(String);
};

/** `isLocal` marks a record in the current namespace. */
type ListedRecord = StoredObject & {readonly isLocal: boolean};

const listRecords = async (
	{flags, run}: CompletionRequest,
	namespace: string | null,
	name: string | null = null,
): Promise<readonly ListedRecord[]> => {
	const options = parseSessionOptions(flags, run.host.environment);
	if (!options.ok || options.value.from === '-') {
		return [];
	}

	// Pressing Tab must not overwrite the --trace file.
	const session = await run.backends.compose({
		...options.value,
		readOnly: true,
		trace: null,
		requestTimeout: lookupTimeoutMs,
	});
	if (!session.ok) {
		return [];
	}

	const {store, location} = session.value;
	const listing = await run.output.drain(store.list({namespace, name}, AbortSignal.timeout(lookupTimeoutMs)));
	return listing.ok
		? listing.value.objects.map(object => ({...object, isLocal: object.namespace === location.namespace}))
		: [];
};
