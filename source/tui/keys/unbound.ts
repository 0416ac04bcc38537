import {findAction} from '../../actions/registry.ts';
import {formatKeyName, keyTable, type KeyCommand} from './table.ts';

const commandsByScope: Readonly<Record<string, readonly KeyCommand[]>> = {
	'in the release list': ['sort', 'changes'],
	'in an open release': ['logs', 'diff', 'events', 'report', 'actions', 'next-tab', 'previous-tab'],
	'on the Triage tab': ['evidence', 'runbook', 'upstream', 'client-dead'],
	'on the History tab': ['machine'],
	'in the release list and on the History tab': ['mark'],
	'on the Drift and Live tabs': ['yaml'],
	'on the Drift tab': ['server'],
	'on the Record tab': ['reveal', 'save', 'next-part', 'previous-part'],
	'in logs': ['container', 'previous-container', 'follow', 'merge'],
	'on a plan': ['run', 'acknowledge'],
	'on a rollback plan': ['force'],
	'on an uninstall plan': ['keep-history'],
	'on a plan for several releases': ['dependents'],
	'in text, such as logs and manifests': ['wrap', 'left', 'right', 'next-match', 'previous-match'],
};

/** Explains a key that the current screen does not bind, and says where it works. */
export function explainUnboundKey(name: string): string {
	const key = formatKeyName(name);
	const command = (Object.keys(keyTable) as KeyCommand[]).find(id =>
		(keyTable[id].keys as readonly string[]).includes(name),
	);
	if (command === undefined) {
		return `${key} is not a shortcut. Press ? for the keys of this screen.`;
	}

	const scope =
		/^(?:tab|part)-/u.test(command) || findAction(command) !== null
			? 'in an open release'
			: Object.entries(commandsByScope).find(([, commands]) => commands.includes(command))?.[0];
	return `Unavailable: ${key} (${keyTable[command].hint}) ${scope === undefined ? 'does not apply to this screen' : `works ${scope}`}.`;
}
