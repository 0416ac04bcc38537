import {parseFieldPattern, type FieldPattern} from '../../drift/ignore/field-pattern.ts';
import type {IgnoreRule, IgnoreRuleTarget} from '../../drift/ignore/rule.ts';
import {createNonEmptyGlobReader, readConfigGlob} from '../read-pattern.ts';
import {createListReader, readConfigSection, readConfigString, type ConfigReader} from '../read.ts';

const matchAllResources: IgnoreRuleTarget = {group: null, kind: null, namespace: null, name: null};

const readIgnoreTarget: ConfigReader<IgnoreRuleTarget> = (field, source) => readConfigSection(field, source, 'drift.ignore[].target', {
	group: readConfigGlob, kind: createNonEmptyGlobReader('kind'), namespace: readConfigGlob, name: createNonEmptyGlobReader('name'),
});

const readIgnorePath: ConfigReader<FieldPattern> = (field, source) => {
	const text = readConfigString(field, source);
	const parsed = text === null ? null : parseFieldPattern(text);
	return parsed === null ? null : (parsed.ok ? parsed.value : source.fault(field.at, `${field.name} ${parsed.why}`));
};

const readIgnoreRule: ConfigReader<Omit<IgnoreRule, 'number'>> = (field, source) => {
	const previousErrorCount = source.count();
	const values = readConfigSection(field, source, 'drift.ignore[]', {target: readIgnoreTarget, paths: createListReader(readIgnorePath), reason: readConfigString});
	if (values === null) {
		return null;
	}

	const paths = values.paths ?? [];
	if (paths.length === 0 && source.count() === previousErrorCount) {
		return source.fault(field.at, `${field.name} has no paths: add a list of JSON Pointers such as /spec/replicas ("" matches the whole resource)`);
	}

	const reason = values.reason?.trim() ?? '';
	return {line: source.lineAt(field.at), target: values.target ?? matchAllResources, paths, reason: reason === '' ? null : reason};
};

export const readDriftSection: ConfigReader<readonly IgnoreRule[]> = (field, source) => {
	const values = readConfigSection(field, source, 'drift', {ignore: createListReader(readIgnoreRule)});
	return (values?.ignore ?? []).map((ignoreRule, index) => ({...ignoreRule, number: index + 1}));
};
