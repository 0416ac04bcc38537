import {Buffer} from 'node:buffer';

/** Builds the Proxy-Authorization header if the proxy URL has a username or password. */
export const buildProxyAuthHeaders = (proxy: URL): Readonly<Record<string, string>> => proxy.username === '' && proxy.password === ''
	? {}
	: {'proxy-authorization': `Basic ${Buffer.from(`${decodeURIComponent(proxy.username)}:${decodeURIComponent(proxy.password)}`).toString('base64')}`};
