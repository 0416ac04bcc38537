/** Advice is written for the command line. Where a key does the same as a flag, the UI names the key. */
const replacements: ReadonlyArray<readonly [RegExp, string]> = [
	[/(?<=\b[Pp])ass --client-dead REASON/gu, 'ress K'],
	[/--client-dead REASON/gu, 'K'],
	[/pass them to helm-triage upgrade with --set, -f or --chart/gu, 'press V to set values'],
	[/(?<=[Pp]lan again with )--force-conflicts/gu, 'F'],
];

export function nameKeys(advice: string): string {
	let text = advice;
	for (const [pattern, replacement] of replacements) {
		text = text.replace(pattern, replacement);
	}

	return text;
}
