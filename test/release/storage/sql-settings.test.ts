import {describe, expect, it} from 'vitest';
import {readDatabaseSettings} from '../../../source/release/storage/sql/settings.ts';
import {wording} from '../../support/wording.ts';

const read = (text: string, environment = {}) =>
	readDatabaseSettings({HOME: '/nowhere', HELM_DRIVER_SQL_CONNECTION_STRING: text, ...environment});

describe('the SQL connection string', () => {
	it.each([
		['postgresql://helm:a%40b@db:6432/releases', {host: 'db', port: 6432, password: 'a@b', database: 'releases'}],
		['postgres://helm@[::1]', {host: '::1', port: 5432, database: 'helm'}],
		['postgres:///helm?host=/run/postgresql', {host: '/run/postgresql', ssl: false}],
		[String.raw` host = db password='a b\'c' dbname=x\ y `, {host: 'db', password: "a b'c", database: 'x y'}],
		["search_path='a, b'", {options: String.raw`-c search_path=a,\ b`}],
		['host=db', {ssl: {rejectUnauthorized: false}, sslmode: 'require'}],
		['sslrootcert=/nowhere/ca.crt sslcert=/nowhere/me.crt', {ssl: {rejectUnauthorized: false}}],
		['sslmode=verify-full host=db hostaddr=127.0.0.1', {host: '127.0.0.1', ssl: {servername: 'db'}}],
		['sslmode=verify-full', {ssl: {rejectUnauthorized: true}}],
		['sslmode=require sslinline=true sslrootcert=PEM', {ssl: {rejectUnauthorized: true, ca: 'PEM'}}],
	])('reads %s', (text, value) => {
		expect(read(text)).toMatchObject({value});
	});

	it('takes precedence over the PG variables', () => {
		expect(read('host=db', {PGHOST: 'other', PGDATABASE: 'releases'})).toMatchObject({
			value: {host: 'db', database: 'releases'},
		});
	});

	it.each([
		['', wording()],
		["password='hunter2", wording('is malformed')],
		['mysql://helm:hunter2@db', wording('is malformed')],
		['postgres://helm:hunter2%@db', wording('is malformed')],
		['host=a,b', wording('several hosts')],
		['service=helm', wording('a service')],
		['port=hunter2', wording('invalid port')],
		['sslmode=on', wording()],
		['sslmode=verify-ca sslrootcert=/nowhere/ca.crt', wording()],
	])('rejects "%s" without quoting it', (text, reason) => {
		const result = JSON.stringify(read(text));
		expect(result).toEqual(reason);
		expect(result).not.toContain('hunter2');
	});
});
