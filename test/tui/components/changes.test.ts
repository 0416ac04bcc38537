import {expect, it} from 'vitest';
import type {SafeText} from '../../../source/shared/safe-text.ts';
import type {SafeModel} from '../../../source/tui/components/span.ts';
import {createChangesCell, type ChangeList} from '../../../source/tui/state/table.ts';
import {fitChanges} from '../../../source/tui/components/changes.ts';

const change = (path: string, before: string | null, after: string): ChangePhrase => {
	const name = path.split('.').at(-1)!;
	const transition = before === null ? `set to ${after}` : `${before} → ${after}`;
	return {text: `${path} ${transition}`, brief: `${name} ${transition}`, values: {name, before, after}};
};

const memory = {groups: [[change('image', '1.8.3', '1.9.0'), change('resources.limits.memory', '1Gi', '64Mi')]]};
const host = {groups: [[change('env.DATABASE_HOST', 'db.payments.svc', 'db.payments.example.com')]]};
const workers = {groups: [[change('workers', '4', '9x')]], message: 'not ready, timed out'};

it.each([
	[memory, 60, 'image 1.8.3 → 1.9.0, resources.limits.memory 1Gi → 64Mi'],
	[memory, 40, 'image 1.8.3 → 1.9.0, memory 1Gi → 64Mi'],
	[memory, 30, 'image 1.8.3 → 1.9.0 +1'],
	[memory, 17, '1.8.3 → 1.9.0 +1'],
	[host, 50, 'DAT…HOST db.payments.svc → db.payments.example.com'],
	[host, 34, 'DATABASE_HOST …svc → …example.com'],
	[host, 16, '…svc → …exa….com'],
	[{groups: [[change('a.b.motd', '"x, y"', '"z · w"')], [{text: 'Upgrade failed'}]]}, 26, 'motd "x, y" → "z · w" +1'],
	[workers, 20, 'workers 4 → 9x'],
	[workers, 36, 'workers 4 → 9x · Helm: not ready, t…'],
	[{groups: [[change('db.pool.size', null, '20')]]}, 12, 'size → 20'],
	[{groups: [[{text: 'Deployment.apps web is not ready'}]]}, 20, 'Deployment.apps web…'],
])('fits list %# to its columns', (list, columns, expected) => {
	const {text} = createChangesCell(list);
	expect(fitChanges(text as SafeText, list as unknown as SafeModel<ChangeList>, columns)).toBe(expected);
});
