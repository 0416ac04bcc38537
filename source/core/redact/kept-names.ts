/** Names that stay readable although they equal a Secret's value. */
export type NameAllowlist = {
	/** Adds a name and, for an image reference, its components. Returns true if the name was new. */
	readonly add: (name: string) => boolean;
	readonly has: (text: string) => boolean;
	/** Whether the range lies within an occurrence of an allowlisted name. */
	readonly covers: (text: string, start: number, end: number) => boolean;
};

/** Builds an allowlist entry that applies only under this key, so that it cannot expose an identical password. */
export const formatAllowlistField = (key: string, value: string): string => `${key}=${value}`;

/** The characters allowed in a DNS label, a DNS name and an image reference. */
const nameCharacterPatterns = [/[\-0-9a-z]/iv, /[\w\-.]/iv, /[\w\-.\/:@]/iv] as const;

/** How many characters on each side of a match are searched for an enclosing name. */
const nameSearchDistance = 300;

export const createNameAllowlist = (): NameAllowlist => {
	const names = new Set<string>();
	return {
		add(name) {
			if (name === '' || names.has(name)) {
				return false;
			}

			names.add(name);
			if (/[\/:@]/v.test(name)) {
				const [repository = ''] = name.split('@', 1);
				const parts = [...name.split(/[\/:@]/v), repository, repository.replace(/:[^\/:]{1,128}$/v, '')];
				for (const part of parts) {
					names.add(part);
				}

				names.delete('');
			}

			return true;
		},
		has: text => names.has(text),
		covers(text, start, end) {
			return names.has(text.slice(start, end)) || nameCharacterPatterns.some(pattern => {
				let from = start;
				while (from > 0 && start - from < nameSearchDistance && pattern.test(text[from - 1] ?? '')) {
					from--;
				}

				let to = end;
				while (to < text.length && to - end < nameSearchDistance && pattern.test(text[to] ?? '')) {
					to++;
				}

				return names.has(text.slice(from, to));
			});
		},
	};
};
