/** Supports comma-separated `a=b`, `a!=b`, `a` and `!a` terms. */
export const matchesLabels = (selector: string, labels: Readonly<Record<string, string>>): boolean =>
	selector === '' ||
	selector.split(',').every(term => {
		const {key, operator, value} = /^(?<key>[^!=]+)(?<operator>==?|!=)(?<value>.*)$/v.exec(term)?.groups ?? {
			key: term,
			operator: '',
			value: '',
		};
		switch (operator) {
			case '=':
			case '==': {
				return labels[key!] === value;
			}

			case '!=': {
				return labels[key!] !== value;
			}

			default: {
				return key!.startsWith('!') ? labels[key!.slice(1)] === undefined : labels[key!] !== undefined;
			}
		}
	});

/** Supports comma-separated `a.b=c` and `a.b!=c` terms on any field. */
export const matchesFields = (selector: string, object: Readonly<Record<string, unknown>>): boolean =>
	selector === '' ||
	selector.split(',').every(term => {
		const {path, operator, value} = /^(?<path>[^!=]+)(?<operator>==?|!=)(?<value>.*)$/v.exec(term)!.groups!;
		let inner: unknown = object;
		for (const key of path!.split('.')) {
			inner = (inner as Readonly<Record<string, unknown>> | undefined)?.[key];
		}

		return ((typeof inner === 'string' ? inner : '') === value) === (operator !== '!=');
	});
