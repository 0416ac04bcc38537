import {describe, expect, it} from 'vitest';
import {chooseProxy} from '../../../source/kubernetes/http/proxy.ts';

const resolveProxyUrl = (
	server: string,
	environment: Record<string, string>,
	proxyUrl: string | null = null,
): string | null => {
	const proxy = chooseProxy(server, proxyUrl, environment);
	return proxy.ok ? (proxy.value?.href ?? null) : proxy.problem.code;
};

const overHttp = (host: string): string => `http://${host}`;

describe('chooseProxy', () => {
	it('selects the variable by scheme, prefers upper case and accepts a bare host', () => {
		const environment = {
			HTTPS_PROXY: overHttp('secure.test:1'),
			https_proxy: 'https://lower.test',
			HTTP_PROXY: 'plain.test:3128',
		};
		expect(resolveProxyUrl('https://api.test', environment)).toBe(overHttp('secure.test:1/'));
		expect(resolveProxyUrl(overHttp('api.test'), environment)).toBe(overHttp('plain.test:3128/'));
		expect(resolveProxyUrl('https://api.test', {https_proxy: 'socks5://lower.test:1080'})).toBe(
			'socks5://lower.test:1080',
		);
		expect(resolveProxyUrl('https://api.test', {})).toBeNull();
	});

	it('prefers proxy-url over HTTPS_PROXY and NO_PROXY', () => {
		expect(
			resolveProxyUrl(
				'https://api.test',
				{HTTPS_PROXY: 'https://other.test', NO_PROXY: '*'},
				'https://named.test',
			),
		).toBe('https://named.test/');
	});

	it.each(['localhost', '127.0.0.1', '127.5.5.5', '[::1]'])('never proxies %s', host => {
		expect(resolveProxyUrl(`https://${host}:6443`, {HTTPS_PROXY: 'https://proxy.test'})).toBeNull();
	});

	it.each([
		['api.example.com', '*', true],
		['api.example.com', 'example.com', true],
		['example.com', 'example.com', true],
		['example.com', '.example.com', false],
		['api.example.com', '.example.com', true],
		['api.example.com', '*.example.com', true],
		['api.example.com', 'ample.com', false],
		['API.Example.com', ' other , EXAMPLE.com', true],
		['api.example.com:6443', 'example.com:6443', true],
		['api.example.com:6443', 'example.com:443', false],
		['10.1.2.3', '10.0.0.0/8', true],
		['11.1.2.3', '10.0.0.0/8', false],
		['10.1.2.3', '10.1.2.3', true],
		['10.1.2.3:6443', '10.1.2.3:443', false],
		['[fd00::5]', 'fd00::/8', true],
		['[fd00::5]', 'fd00:0::5', true],
		['10.1.2.3', '.2.3', false],
		['api.example.com', '', false],
		['api.example.com', '10.0.0.0/99', false],
	])('matches %s against NO_PROXY=%s (bypassed: %s)', (host, exempt, direct) => {
		expect(resolveProxyUrl(`https://${host}`, {HTTPS_PROXY: 'https://proxy.test', NO_PROXY: exempt})).toBe(
			direct ? null : 'https://proxy.test/',
		);
	});

	it('rejects an invalid proxy URL', () => {
		expect(resolveProxyUrl('https://api.test', {}, 'ftp://proxy.test')).toBe('kubeconfig-invalid');
		expect(resolveProxyUrl('https://api.test', {}, 'nonsense')).toBe('kubeconfig-invalid');
		expect(resolveProxyUrl('https://api.test', {HTTPS_PROXY: 'gopher://proxy.test'})).toBe('kubeconfig-invalid');
	});
});
