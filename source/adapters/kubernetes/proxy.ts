import {BlockList, isIP} from 'node:net';
import {fail, ok, type Result} from '../../core/problem/problem.ts';

type Environment = Readonly<Record<string, string | undefined>>;

const getIpFamily = (address: string): 'ipv4' | 'ipv6' => isIP(address) === 6 ? 'ipv6' : 'ipv4';

const stripIpv6Brackets = (hostname: string): string => hostname.replace(/^\[(?<address>.*)\]$/v, '$<address>');

const isInSubnet = (address: string, subnet: string, prefix: number): boolean => {
	const list = new BlockList();
	list.addSubnet(subnet, prefix, getIpFamily(subnet));
	return list.check(address, getIpFamily(address));
};

const isLoopback = (address: string): boolean => isIP(address) === 0
	? address === 'localhost'
	: isInSubnet(address, '127.0.0.0', 8) || isInSubnet(address, '::1', 128);

const isSameIpAddress = (address: string, other: string): boolean => isInSubnet(address, other, isIP(other) === 6 ? 128 : 32);

/**
 * A NO_PROXY entry is a CIDR range, an IP address, or a domain including its subdomains. Addresses and domains may have
 * a port.
 */
const matchesNoProxyEntry = (entry: string, host: string, port: string): boolean => {
	const cidr = /^(?<subnet>[.0-9:a-f]+)\/(?<prefix>\d{1,3})$/v.exec(entry)?.groups;
	if (cidr !== undefined && isIP(cidr['subnet']!) !== 0) {
		const prefix = Number(cidr['prefix']);
		return isIP(host) !== 0 && prefix <= (isIP(cidr['subnet']!) === 6 ? 128 : 32) && isInSubnet(host, cidr['subnet']!, prefix);
	}

	const withPort = isIP(entry) === 0 ? /^(?<name>\[.*\]|[^:]*):(?<port>\d+)$/v.exec(entry)?.groups : undefined;
	if (withPort !== undefined && withPort['port'] !== port) {
		return false;
	}

	const name = stripIpv6Brackets(withPort?.['name'] ?? entry);
	if (isIP(name) !== 0 || isIP(host) !== 0) {
		return isIP(name) !== 0 && isIP(host) !== 0 && isSameIpAddress(host, name);
	}

	const domain = name.replace(/^\*(?=\.)/v, '');
	return domain !== '' && (domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`));
};

const parseProxy = (value: string): URL | null => URL.parse(/^[a-z][+\-.0-9a-z]*:\/\//iv.test(value) ? value : `http://${value}`);

/**
 * Applies HTTPS_PROXY, HTTP_PROXY and NO_PROXY as Go's net/http does for kubectl and Helm. Returns null for a direct
 * connection.
 */
const getProxyFromEnvironment = (server: URL, environment: Environment): URL | null => {
	const readVariable = (name: string): string => (environment[name] ?? '') === '' ? environment[name.toLowerCase()] ?? '' : environment[name]!;
	const proxyUrl = readVariable(server.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY');
	const host = stripIpv6Brackets(server.hostname).toLowerCase();
	if (proxyUrl === '' || isLoopback(host)) {
		return null;
	}

	const port = server.port === '' ? (server.protocol === 'https:' ? '443' : '80') : server.port;
	const exempt = readVariable('NO_PROXY').split(',').map(entry => entry.trim().toLowerCase()).some(entry => entry === '*' || (entry !== '' && matchesNoProxyEntry(entry, host, port)));
	return exempt ? null : parseProxy(proxyUrl);
};

/**
 * The schemes that client-go accepts in `proxy-url`, plus `socks5h`, which Go accepts in proxy environment variables.
 */
const supportedProxySchemes: ReadonlySet<string> = new Set(['http:', 'https:', 'socks5:', 'socks5h:']);

/**
 * Uses the cluster's `proxy-url` if set, otherwise the proxy environment variables. Returns null for a direct
 * connection.
 *
 * Fails with `kubeconfig-invalid` for a proxy URL that client-go does not support.
 */
export const chooseProxy = (server: string, proxyUrl: string | null, environment: Environment): Result<URL | null> => {
	const proxy = proxyUrl === null ? getProxyFromEnvironment(new URL(server), environment) : URL.parse(proxyUrl);
	if (proxyUrl === null && proxy === null) {
		return ok(null);
	}

	return proxy !== null && supportedProxySchemes.has(proxy.protocol)
		? ok(proxy)
		: fail(
			'kubeconfig-invalid',
			`${proxyUrl === null ? 'HTTPS_PROXY or HTTP_PROXY' : 'The cluster\'s proxy-url'} is not a supported proxy URL.`,
			'Use http://HOST:PORT, https://HOST:PORT or socks5://HOST:PORT.',
		);
};
