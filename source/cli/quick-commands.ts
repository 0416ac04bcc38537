/** The commands that scripts run in place of Helm's, where start-up time matters most, and the file of each. */
export const quickCommandFiles: Readonly<Record<string, string>> = {
	list: 'list',
	ls: 'list',
	history: 'history',
	hist: 'history',
	show: 'show',
	get: 'show',
};
