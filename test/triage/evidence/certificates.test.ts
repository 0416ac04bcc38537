import {describe, expect, it} from 'vitest';
import {formatSavedValidity, readValidity} from '../../../source/shared/certificates.ts';
import {triage} from '../../../source/triage/evaluate.ts';
import {issueCertificate} from '../../support/builders/certificate.ts';
import {resource, workload, type Manifest} from '../../support/builders/manifests.ts';
import {collectFacts} from '../causes/situation.ts';
import {now, observe, repeat, serve, toTime} from './scene.ts';

const day = 86_400;
const issue = (from: number, to: number, isCa = false) => issueCertificate(toTime(from), toTime(to), isCa);

const secret = (files: Readonly<Record<string, string>>): Manifest =>
	resource('v1', 'Secret', 'tls', {
		data: Object.fromEntries(Object.entries(files).map(([name, text]) => [name, btoa(text)])),
	});

function keyPair(from: number, to: number): Manifest {
	const {crt, key} = issue(from, to);
	return secret({'tls.crt': crt, 'tls.key': key});
}

const server = serve(
	workload({
		container: {volumeMounts: [{name: 'tls', mountPath: '/tls'}]},
		pod: {volumes: [{name: 'tls', secret: {secretName: 'tls'}}]},
	}),
);
const errors = repeat('ERROR x509: certificate has expired', 9900);

describe('reading dates', () => {
	it.each([
		['the first of a chain', false, day],
		['the last to expire of a bundle of CAs', true, 9 * day],
	])('takes %s', (_title, isCa, end) => {
		const text = issue(0, day, isCa).crt + issue(0, 9 * day, true).crt;
		expect(readValidity(text)).toEqual({notBefore: toTime(0), notAfter: toTime(end)});
	});

	it('reads what a snapshot keeps', () => {
		const validity = {notBefore: toTime(0), notAfter: toTime(day)};
		expect(readValidity(formatSavedValidity(validity))).toEqual(validity);
	});

	it.each(['', issue(0, day).key, '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----'])(
		'finds none in other text, case %#',
		text => {
			expect(readValidity(text)).toBeNull();
		},
	);
});

it.each(['live', 'outside'])('reports an expired certificate in a %s Secret, and blames no revision', async place => {
	const expired = keyPair(-365 * day, 9000);
	const situation = place === 'live' ? {live: [...server, expired]} : {live: server, outside: [expired]};
	const {findings, evidence, observed} = await observe(situation);
	expect(findings).toMatchObject([{cause: {code: 'certificate-expired'}}]);
	expect(findings[0]?.changes ?? []).toEqual([]);
	expect(observed.status).toBe('failing');
	expect(evidence.timeline).toContainEqual(expect.objectContaining({source: 'certificate', time: toTime(9000)}));
	expect(evidence.settings).toMatchObject([{topic: 'certificate', isMismatch: true}]);
});

it.each([
	['about to expire', -365 * day, now + day, ['risk']],
	['long expired without an error', -365 * day, -60 * day, ['info']],
	['short-lived', 0, day, []],
	['valid for months', -day, 90 * day, []],
])('does not fail a release whose certificate is %s', async (_title, from, to, levels) => {
	const {findings, evidence} = await observe({live: [...server, keyPair(from, to)]});
	expect(findings.map(({impact}) => impact.level)).toEqual(levels);
	expect(evidence.settings).toHaveLength(levels.length);
});

it('does not say how much time is left if the current time is unknown', async () => {
	const facts = await collectFacts({live: [...server, keyPair(-365 * day, now + day)]});
	expect(triage({...facts, nowIsFloor: true}).findings).toEqual([]);
});

it.each([
	['its user', 'web-0', true],
	['an unrelated workload', 'mailer-0', false],
])('decides whether an expired CA explains the errors of %s', async (_title, pod, isExplained) => {
	const live = [...server, ...serve(workload({name: 'mailer'})), secret({'ca.crt': issue(-day, 9000, true).crt})];
	const {findings} = await observe({live, logs: {[pod]: errors}});
	expect(findings.some(({cause}) => cause?.code === 'certificate-expired')).toBe(isExplained);
});
