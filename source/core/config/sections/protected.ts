import type {NamePatterns, ProtectionConfig} from '../../plan/protected.ts';
import {createGlob} from '../../text/glob.ts';
import {createListReader, readSingleLineString, readConfigSection, type ConfigReader} from '../read.ts';

const readGlobList = createListReader((field, source) => {
	const text = readSingleLineString(field, source);
	return text === null ? null : createGlob(text);
});

const toNamePatterns = ({contexts, namespaces}: {readonly contexts: NamePatterns['contexts'] | null; readonly namespaces: NamePatterns['namespaces'] | null}): NamePatterns => ({contexts: contexts ?? [], namespaces: namespaces ?? []});

const readProtectionExceptions: ConfigReader<NamePatterns> = (field, source) => {
	const values = readConfigSection(field, source, 'protected.except', {contexts: readGlobList, namespaces: readGlobList});
	return values === null ? null : toNamePatterns(values);
};

/** Reads additional protected contexts and namespaces, and exceptions to the built-in production name patterns. */
export const readProtectedSection: ConfigReader<ProtectionConfig> = (field, source) => {
	const values = readConfigSection(field, source, 'protected', {contexts: readGlobList, namespaces: readGlobList, except: readProtectionExceptions});
	return values === null ? null : {also: toNamePatterns(values), except: values.except ?? toNamePatterns({contexts: null, namespaces: null})};
};
