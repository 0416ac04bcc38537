import type {PolicySource} from './policy.ts';

/** Handles both POSIX and Windows paths. */
const getBaseName = (file: string): string => file.split(/[\/\\]/v).at(-1) ?? file;

/** Returns a short location such as `config.yaml:12`. */
const formatConfigLocation = (file: string, line: number): string => `${getBaseName(file)}:${line}`;

/**
 * Examples: `config.yaml:12 release.timeout`, `policy careful, config.yaml:20`, `entry 2, config.yaml:31`, `flag
 * --timeout`, `built-in`.
 */
export const formatPolicySource = ({kind, name, file, line, key}: PolicySource): string => {
	const location = file === null || line === null ? null : formatConfigLocation(file, line);
	switch (kind) {
		case 'built-in': {
			return 'built-in';
		}

		case 'flag': {
			return `flag ${name ?? ''}`;
		}

		case 'config': {
			return [location, key].filter(part => part !== null).join(' ');
		}

		default: {
			return [`${kind} ${name ?? ''}`, location].filter(part => part !== null).join(', ');
		}
	}
};
