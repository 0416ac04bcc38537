import {expect, it} from 'vitest';
import {listAddresses} from '../../source/graph/addresses.ts';

const listServices = (text: string): readonly string[] =>
	listAddresses(text, 'shop').flatMap(({service, port}) =>
		service ? `${service.namespace}/${service.name}:${port ?? ''}` : [],
	);

it.each([
	['Could not connect to Redis at cache:6379: Connection refused', 'shop/cache:6379'],
	['connection to server at "db" (10.0.0.7), port 5432 failed', 'shop/db:5432'],
	['could not translate host name "db.data" to address', 'data/db:'],
	["HTTPConnectionPool(host='api', port=80): Max retries exceeded", 'shop/api:80'],
	['dial tcp: lookup queue.infra.svc.cluster.local on 10.0.0.10:53: no such host', 'infra/queue:'],
	['Error: getaddrinfo ENOTFOUND search', 'shop/search:'],
	['DATABASE_URL=postgres://app:12345@db-0.db-headless.data.svc:5432/shop', 'data/db-headless:5432'],
	['DB_HOST=db', 'shop/db:'],
	['until nc -z -w 2 db 5432; do sleep 1; done', 'shop/db:'],
])('finds the Service in %s', (text, service) => {
	expect(listServices(text)).toEqual([service]);
});

it.each([
	'main.go:42 redis.exceptions.ConnectionError: Connection closed by server.',
	'Get "https://api.example.com:443": i/o timeout',
	'https://example.org/ and localhost:8080',
	'PASSWORD=p@ss.word',
])('finds no Service in %s', text => {
	expect(listServices(text)).toEqual([]);
});
