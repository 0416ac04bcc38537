import {isValidReleaseName} from '../../command/valid-name.ts';
import type {Dependencies} from '../../group/dependencies.ts';
import {formatGraphCycle, findGraphCycles} from '../circles.ts';
import {maxReportedConfigErrors} from '../problem.ts';
import {createListReader, readConfigEntries, readSingleLineString, type ConfigReader} from '../read.ts';
import type {ConfigField} from '../source.ts';

const namespacePattern = /^[0-9a-z](?:[\-0-9a-z]{0,61}[0-9a-z])?$/v;

/** Checks for `NAMESPACE/NAME` with a valid namespace and release name. */
const isQualifiedReleaseName = (text: string): boolean => {
	const slash = text.indexOf('/');
	return namespacePattern.test(text.slice(0, Math.max(slash, 0))) && isValidReleaseName(text.slice(slash + 1));
};

const releaseFormatHint = 'use NAMESPACE/NAME, such as shop/api';

type DependencyReference = {readonly release: string; readonly configNode: ConfigField};

const readDependency: ConfigReader<DependencyReference> = (field, source) => {
	const text = readSingleLineString(field, source);
	if (text === null) {
		return null;
	}

	return isQualifiedReleaseName(text) ? {release: text, configNode: field} : source.fault(field.at, `${field.name} is ${JSON.stringify(text)}, which is not a valid release reference; ${releaseFormatHint}`);
};

const readDependencyList = createListReader(readDependency);

const readUniqueDependencies: ConfigReader<readonly DependencyReference[]> = (field, source) => {
	const references = readDependencyList(field, source);
	for (const [index, {release, configNode: {at, name}}] of (references ?? []).entries()) {
		if (references!.findIndex(other => other.release === release) < index) {
			source.fault(at, `${name} is a duplicate of ${release}`);
		}
	}

	return references;
};

/** Reads the `dependencies` section. A cycle is reported at the dependency that closes it. */
export const readDependencies: ConfigReader<Dependencies> = (field, source) => {
	const references = new Map<string, readonly DependencyReference[]>();
	for (const {key, keyAt, value} of readConfigEntries(field, source) ?? []) {
		if (isQualifiedReleaseName(key)) {
			references.set(key, readUniqueDependencies(value, source) ?? []);
		} else {
			source.fault(keyAt, `${field.name} has the key ${JSON.stringify(key)}, which is not a valid release reference; ${releaseFormatHint}`);
		}
	}

	const dependencies = new Map(references.entries().map(([release, list]) => [release, list.map(dependency => dependency.release)]));
	for (let cycles = findGraphCycles(dependencies); cycles.length > 0 && source.count() < maxReportedConfigErrors; cycles = findGraphCycles(dependencies)) {
		for (const cycle of cycles) {
			const [last, first] = cycle.slice(-2) as [string, string];
			source.fault(references.get(last)!.find(({release}) => release === first)!.configNode.at, `dependency cycle: ${formatGraphCycle(cycle, 'depends on')}`);
			// Remove this edge so that the next pass can find overlapping cycles.
			dependencies.set(last, dependencies.get(last)!.filter(release => release !== first));
		}
	}

	return dependencies;
};
