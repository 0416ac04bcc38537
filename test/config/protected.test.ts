import {describe, expect, it} from 'vitest';
import {defaultProtection, isProtectedTarget, type ProtectionConfig} from '../../source/config/protected.ts';
import {createGlob} from '../../source/shared/glob.ts';

const globs = (...names: readonly string[]) => names.map(name => createGlob(name));

const protection: ProtectionConfig = {
	also: {contexts: globs('acme-*'), namespaces: globs('payments')},
	except: {contexts: globs('live-demo', 'acme-dev'), namespaces: globs('live-docs')},
};

const isHeld = (context: string | null, namespace: string, by = protection): boolean =>
	isProtectedTarget(by, {context, namespace});

describe('isProtectedTarget', () => {
	it('protects names that look like production by default', () => {
		expect(isHeld('prod-eu', 'shop', defaultProtection)).toBe(true);
		expect(isHeld('kind', 'shop-live', defaultProtection)).toBe(true);
		expect(isHeld('acme-eu', 'payments', defaultProtection)).toBe(false);
		expect(isHeld(null, 'shop', defaultProtection)).toBe(false);
	});

	it('protects configured contexts and namespaces', () => {
		expect(isHeld('acme-eu', 'shop')).toBe(true);
		expect(isHeld('kind', 'payments')).toBe(true);
		expect(isHeld(null, 'payments')).toBe(true);
		expect(isHeld('kind', 'shop')).toBe(false);
		expect(isHeld('payments', 'acme-eu')).toBe(false);
	});

	it('applies an exception only to the context or namespace it names', () => {
		expect(isHeld('live-demo', 'shop')).toBe(false);
		expect(isHeld('acme-dev', 'shop')).toBe(false);
		expect(isHeld('live-demo', 'prod')).toBe(true);
		expect(isHeld('prod', 'live-docs')).toBe(true);
		expect(isHeld('live-docs', 'shop')).toBe(true);
	});
});
