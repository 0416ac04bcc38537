/** Built-ins that older versions of Node lack. Entry points load this module only on those versions. */
import 'core-js/es/array/from-async.js';
import 'core-js/es/iterator/index.js';
import 'core-js/es/map/group-by.js';
import 'core-js/es/object/group-by.js';
import 'core-js/es/set/index.js';
import 'core-js/modules/es.promise.with-resolvers.js';
import {existsSync, readFileSync} from 'node:fs';
import process from 'node:process';
import tls from 'node:tls';

/** Where Debian, Red Hat, SUSE, and Alpine or macOS keep the system's CA bundle. */
const systemCaBundlePaths = [
	'/etc/ssl/certs/ca-certificates.crt',
	'/etc/pki/tls/certs/ca-bundle.crt',
	'/etc/ssl/ca-bundle.pem',
	'/etc/ssl/cert.pem',
];

const readFirstExisting = (...files: ReadonlyArray<string | undefined>): string[] => {
	const file = files.find(candidate => candidate !== undefined && existsSync(candidate));
	return file === undefined ? [] : [readFileSync(file, 'utf8')];
};

// Unlike the built-in, this cannot read the macOS keychain or the Windows certificate store.
(tls as Partial<typeof tls>).getCACertificates ??= (type = 'default'): string[] => {
	if (type === 'system') {
		return readFirstExisting(process.env['SSL_CERT_FILE'], ...systemCaBundlePaths);
	}

	const extra = readFirstExisting(process.env['NODE_EXTRA_CA_CERTS']);
	return {extra, bundled: [...tls.rootCertificates], default: [...tls.rootCertificates, ...extra]}[type];
};
