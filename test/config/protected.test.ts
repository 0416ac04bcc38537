import {describe, expect, it} from 'vitest';
import {defaultProtection, isProtectedTarget, type ProtectionConfig} from '../../source/config/protected.ts';
import {createGlob} from '../../source/shared/glob.ts';

const globs = (...names: readonly string[]) => names.map(name => createGlob(name));

const protection: ProtectionConfig = {
	also: {contexts: globs('acme-*'), namespaces: globs('payments')},
	except: {contexts: globs('live-demo', 'acme-dev'), namespaces: globs('live-docs')},
};

const isProtected = (context: string | null, namespace: string, config = protection): boolean =>
	isProtectedTarget(config, {context, namespace});

describe('isProtectedTarget', () => {
	it('protects names that look like production by default', () => {
		expect(isProtected('prod-eu', 'shop', defaultProtection)).toBe(true);
		expect(isProtected('kind', 'shop-live', defaultProtection)).toBe(true);
		expect(isProtected('acme-eu', 'payments', defaultProtection)).toBe(false);
		expect(isProtected(null, 'shop', defaultProtection)).toBe(false);
	});

	it('protects configured contexts and namespaces', () => {
		expect(isProtected('acme-eu', 'shop')).toBe(true);
		expect(isProtected('kind', 'payments')).toBe(true);
		expect(isProtected(null, 'payments')).toBe(true);
		expect(isProtected('kind', 'shop')).toBe(false);
		expect(isProtected('payments', 'acme-eu')).toBe(false);
	});

	it('applies an exception only to the context or namespace it names', () => {
		expect(isProtected('live-demo', 'shop')).toBe(false);
		expect(isProtected('acme-dev', 'shop')).toBe(false);
		expect(isProtected('live-demo', 'prod')).toBe(true);
		expect(isProtected('prod', 'live-docs')).toBe(true);
		expect(isProtected('live-docs', 'shop')).toBe(true);
	});
});
