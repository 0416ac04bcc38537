/** `npm run bench sequence [OBJECTS] [GROUPS]` times ordering and linting parsed resources. */
import assert from 'node:assert/strict';
import process from 'node:process';
import {splitManifest} from '../source/manifest/split.ts';
import {sequencingKeys} from '../source/sequence/annotations.ts';
import {buildSequence} from '../source/sequence/build.ts';

const [objects = 5000, groups = 500] = process.argv.slice(2).map(Number);
assert.ok(groups >= 2 && objects >= groups, 'Usage: sequence [OBJECTS] [GROUPS], with OBJECTS >= GROUPS >= 2');
const targetMs = (100 * objects) / 5000;

const shapes: Readonly<Record<string, (group: number) => readonly number[]>> = {
	chain: group => [group - 1],
	tree: group => [Math.floor((group - 1) / 2)],
	'ten dependencies each': group => Array.from({length: 10}, (_, index) => group - index - 1),
};

for (const [shape, listDependencies] of Object.entries(shapes)) {
	const documents = splitManifest(
		Array.from({length: objects}, (_, index) => {
			const dependencies = listDependencies(index % groups).flatMap(group => (group < 0 ? [] : `g${group}`));
			return `---
# Source: shop/templates/r${index}.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: r${index}
  annotations:
    ${sequencingKeys.group}: g${index % groups}
    ${sequencingKeys.groupDependencies}: '${JSON.stringify(dependencies)}'
`;
		}).join(''),
	);
	const times = Array.from({length: 11}, () => {
		const start = performance.now();
		const {batches} = buildSequence({documents, file: shape, namespace: 'shop', operation: 'install'});
		const elapsed = performance.now() - start;
		assert.equal(batches.flatMap(batch => batch.groups).length, groups);
		return elapsed;
	});
	const median = times.toSorted((a, b) => a - b)[5]!;
	process.stdout.write(
		`${objects} objects, ${groups} groups, ${shape}: first ${times[0]!.toFixed(1)} ms, ` +
			`median ${median.toFixed(1)} ms, ${(median / targetMs).toFixed(2)}× the ${targetMs} ms target\n`,
	);
}
