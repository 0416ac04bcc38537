import {parseHelmYaml} from '../../shared/go-yaml/read.ts';
import {asMapping, asNonEmptyString, getObjectField, parseJson, type ApiObject} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {getTimestampField} from '../object-fields.ts';

/** A bearer token, a client certificate, or both. */
export type Credential = {
	readonly token: string | null;
	/** PEM-encoded client certificate and key. */
	readonly certificate: {readonly cert: string; readonly key: string} | null;
	/** Expiry in milliseconds since the epoch. Null means valid until the server rejects it. */
	readonly expires: number | null;
};

/**
 * Parses the `ExecCredential` that a credential plugin printed.
 *
 * As in client-go (`plugin/pkg/client/auth/exec/exec.go`), it must have the configured API version and either a token
 * or a certificate and key. Otherwise fails with `unauthorized` and a clause for the caller to append to its own
 * message.
 */
export const parseExecCredential = (output: string, apiVersion: string): Result<Credential> => {
	if (output.trim() === '') {
		return fail('unauthorized', 'it printed nothing');
	}

	const json = parseJson(output);
	const parsed = json === null ? parseHelmYaml(output) : ok(json);
	if (!parsed.ok) {
		return fail('unauthorized', 'its output is neither JSON nor YAML');
	}

	const execCredential: ApiObject = asMapping(parsed.value);
	if (execCredential['kind'] !== 'ExecCredential') {
		return fail('unauthorized', 'its output is not an ExecCredential');
	}

	if (execCredential['apiVersion'] !== apiVersion) {
		return fail(
			'unauthorized',
			`it returned apiVersion ${String(execCredential['apiVersion'])}, but the kubeconfig specifies ${apiVersion}`,
		);
	}

	const status = getObjectField(execCredential, 'status');
	const token = asNonEmptyString(status['token']);
	const cert = asNonEmptyString(status['clientCertificateData']);
	const key = asNonEmptyString(status['clientKeyData']);
	if ((cert === null) !== (key === null)) {
		return fail('unauthorized', 'it printed a certificate or a key, not both');
	}

	if (token === null && cert === null) {
		return fail('unauthorized', 'it printed neither a token nor a certificate');
	}

	return ok({
		token,
		certificate: cert === null || key === null ? null : {cert, key},
		expires: getTimestampField(status, 'expirationTimestamp'),
	});
};
