/** Issues self-signed certificates with any dates, so that no key is committed. */
import {Buffer} from 'node:buffer';
import {generateKeyPairSync, sign, X509Certificate} from 'node:crypto';

function encode(tag: number, ...parts: readonly Uint8Array[]): Uint8Array {
	const body = Buffer.concat(parts);
	const {length} = body;
	const longForm = length < 256 ? [0x81, length] : [0x82, Math.floor(length / 256), length % 256];
	return Buffer.concat([Buffer.from([tag, ...(length < 128 ? [length] : longForm)]), body]);
}

const sequence = (...parts: readonly Uint8Array[]): Uint8Array => encode(0x30, ...parts);
const fromHex = (text: string): Uint8Array => Buffer.from(text, 'hex');

const encodeUtcTime = (time: number): Uint8Array =>
	encode(0x17, Buffer.from(`${new Date(time).toISOString().slice(2, 19).replaceAll(/\D/gv, '')}Z`));

const version3 = fromHex('a003020102');
const serialNumber = fromHex('020101');
const ecdsaWithSha256 = fromHex('300a06082a8648ce3d040302');
const commonName = fromHex('0603550403');
const caExtension = fromHex('a3133011300f0603551d130101ff040530030101ff');

/** Times are in milliseconds since the epoch, before 2050. The certificate is for the host `web`. */
export function issueCertificate(notBefore: number, notAfter: number, isCa = false): {crt: string; key: string} {
	const {publicKey, privateKey} = generateKeyPairSync('ec', {namedCurve: 'prime256v1'});
	const name = sequence(encode(0x31, sequence(commonName, encode(0x0c, Buffer.from('web')))));
	const content = sequence(
		version3,
		serialNumber,
		ecdsaWithSha256,
		name,
		sequence(encodeUtcTime(notBefore), encodeUtcTime(notAfter)),
		name,
		publicKey.export({type: 'spki', format: 'der'}),
		...(isCa ? [caExtension] : []),
	);
	const signature = encode(0x03, fromHex('00'), sign('sha256', content, privateKey));
	return {
		crt: new X509Certificate(sequence(content, ecdsaWithSha256, signature)).toString(),
		key: privateKey.export({type: 'pkcs8', format: 'pem'}).toString(),
	};
}
