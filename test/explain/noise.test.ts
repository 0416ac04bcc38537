import {isDeepStrictEqual} from 'node:util';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {explainLog} from '../../source/explain/explain-log.ts';
import type {ExplainFinding} from '../../source/explain/types.ts';
import {messages, nearMisses, pickNames, type Message} from './messages.ts';
import {noises} from './noise.ts';

const findMatchingFinding = (findings: readonly ExplainFinding[], {row}: Message): ExplainFinding | undefined =>
	findings.find(finding => finding.row === row);

const hasNames = (finding: ExplainFinding | undefined, message: Message): boolean =>
	finding !== undefined && isDeepStrictEqual(pickNames(finding), pickNames(message));

describe.each(noises)('a message $name', ({make, cuts}) => {
	it('identifies the rule and extracts the names', () => {
		const all = messages.flatMap(message =>
			[5, 18, 29, 40].map(seed => {
				const log = make(message.text, seed);
				return {message, log, findings: explainLog(log)};
			}),
		);
		expect(all.filter(({message, findings}) => findings[0]?.row !== message.row).map(({log}) => log)).toEqual([]);
		const wrong = all
			.filter(({message, findings}) => !hasNames(findMatchingFinding(findings, message), message))
			.map(({log}) => log);
		// A single wrap inside an unquoted name is ambiguous, so up to 1% of names may be truncated.
		expect(cuts ? wrong.slice(Math.ceil(all.length / 100)) : wrong).toEqual([]);
	});
});

it('identifies the rule in nested log formats among unrelated lines', () => {
	const others = nearMisses.filter(text => !/Happy Helming|STATUS: deployed|upgrade succeeded/v.test(text));
	fc.assert(
		fc.property(
			fc.constantFrom(...messages),
			fc.tuple(
				fc.constantFrom(...noises.filter(({isOuter}) => !isOuter)),
				fc.constantFrom(...noises.filter(({isOuter}) => isOuter)),
			),
			fc.nat(1000),
			fc.array(fc.constantFrom(...others), {maxLength: 3}),
			(message, [inner, outer], seed, [before = '', ...after]) => {
				const log = `${before}\n\n${outer.make(inner.make(message.text, seed), seed)}\n\n${after.join('\n')}`;
				expect(findMatchingFinding(explainLog(log), message)?.row).toBe(message.row);
			},
		),
		{numRuns: 1500, seed: 7},
	);
});

it('reports the original line number regardless of preceding lines', () => {
	fc.assert(
		fc.property(
			fc.constantFrom(...messages),
			fc.array(fc.constantFrom('', 'hello', 'a\tb', '{"msg":"fine"}', 'x\ry'), {maxLength: 30}),
			(message, before) => {
				expect(findMatchingFinding(explainLog([...before, message.text].join('\n')), message)?.line).toBe(
					before.length + 1,
				);
			},
		),
	);
});
