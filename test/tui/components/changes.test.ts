import {expect, it} from 'vitest';
import type {SafeText} from '../../../source/shared/safe-text.ts';
import {fitChanges} from '../../../source/tui/components/changes.ts';

const memory = 'image 1.8.3 → 1.9.0, resources.limits.memory 1Gi → 64Mi';
const host = 'env.DATABASE_HOST db.payments.svc → db.payments.example.com';

it.each([
	[memory, 60, memory],
	[memory, 40, 'image 1.8.3 → 1.9.0, memory 1Gi → 64Mi'],
	[memory, 30, 'image 1.8.3 → 1.9.0 +1'],
	[memory, 17, '1.8.3 → 1.9.0 +1'],
	[host, 50, 'DAT…HOST db.payments.svc → db.payments.example.com'],
	[host, 34, 'DATABASE_HOST …svc → …example.com'],
	[host, 16, '…svc → …exa….com'],
	['a.b.motd "x, y" → "z · w" · Upgrade failed', 26, 'motd "x, y" → "z · w" +1'],
	['workers 4 → 9x · Helm: not ready, timed out', 20, 'workers 4 → 9x'],
	['workers 4 → 9x · Helm: not ready, timed out', 36, 'workers 4 → 9x · Helm: not ready, t…'],
	['db.pool.size set to 20', 12, 'size → 20'],
	['Deployment.apps web is not ready', 20, 'Deployment.apps web…'],
])('fits "%s" to %i columns', (text, columns, expected) => {
	expect(fitChanges(text as SafeText, columns)).toBe(expected);
});
