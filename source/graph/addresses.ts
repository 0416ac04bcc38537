/** Finds the in-cluster addresses in errors and in the configuration of containers. */
import type {ApiObject} from '../shared/json.ts';
import {getAllContainers, getNamespace, getPodTemplate, listAt, textAt} from '../kubernetes/fields.ts';
import {getLiveObjectName} from '../kubernetes/resource-name.ts';
import {listConfigUses, readConfigData} from './config.ts';
import type {ResourceGraph} from './types.ts';

/** `service` is what the host would be called as a Service. It is null for IP addresses and external hosts. */
export type Address = {
	readonly host: string;
	readonly port: string | null;
	readonly service: {readonly namespace: string | null; readonly name: string} | null;
};

const maxSearchedLength = 100_000;

const hostPattern = String.raw`(?<![\w.\-])(?<host>[a-z][\da-z.\-]{0,200}[\da-z]|\d+(?:\.\d+){3})(?![\w\-]|:\/\/|(?::[^\s\/@]{0,200})?@)`;
const portPattern = String.raw`(?::|["']?(?: \([\d.]+\))?,? (?:port[ =]|-p ))(?<port>\d{2,5})\b`;
const hostPrefixPattern = [
	/(?<!s3|gs|file|unix):\/\/(?:[^\s/]{1,200}@)?|\/dev\/tcp\//u,
	/(?:[hH]ost(?: ?name)?|HOST(?:NAME)?|ADDR(?:ESS)?|SERVER)["']?(?: ?[:=] ?| (?=["']))/u,
	/(?:server (?:at|on)|upstream|address) (?=["'])/u,
	/(?:lookup|ENOTFOUND|EAI_AGAIN|UnknownHostException:| -h|\bnc(?: -\w+(?: \d+)?){1,4}) /u,
]
	.map(({source}) => source)
	.join('|');

/** A word is a host if it has a port, stands where hosts do, or is the full name of a Service. */
const addressPatterns = [
	`${hostPattern}${portPattern}`,
	`(?:${hostPrefixPattern})["']?${hostPattern}`,
	String.raw`${hostPattern}(?<=\.svc(?:\.cluster\.local)?)`,
].map(pattern => new RegExp(pattern, 'gu'));

const sourceLocationPattern = /\.(?:go|[cm]?js|ts|py|rb|rs|java|php|cc?|conf|cfg|ya?ml)$/u;
const publicDomainPattern = /\.(?:com|org|net|io|co|cloud|local|internal|example|invalid)$/u;

function toServiceName(host: string, namespace: string | null): Address['service'] {
	const [shortName = '', suffix] = host.split(/\.svc\b/u);
	// The name of a StatefulSet's pod precedes that of its Service.
	const labels = shortName.replace(/^[^.]+-\d+\.(?=.)/u, '').split('.');
	if (suffix !== undefined) {
		const [name = '', scope = namespace] = shortName.split('.').slice(-2);
		return {namespace: scope, name};
	}

	return labels.length > 2 || host === 'localhost' || /^\d/u.test(host) || publicDomainPattern.test(host)
		? null
		: {namespace: labels[1] ?? namespace, name: labels[0]!};
}

/** Lists the addresses in a text, as a pod in `namespace` would resolve them. */
export function listAddresses(text: string, namespace: string | null): readonly Address[] {
	const matches = addressPatterns
		.flatMap(pattern => [...text.slice(0, maxSearchedLength).matchAll(pattern)])
		.map(({groups}) => ({host: groups!['host']!, port: groups!['port'] ?? null}))
		.filter(({host}) => !sourceLocationPattern.test(host));
	return Array.from(
		Map.groupBy(matches, ({host}) => host),
		([host, [first]]) => ({...first!, service: toServiceName(host, namespace)}),
	);
}

/** Returns the command line of a container, with its literal environment variables expanded. */
export const getCommandLine = (container: ApiObject): string =>
	[container['command'], container['args']]
		.flat()
		.filter(part => typeof part === 'string')
		.join(' ')
		.replaceAll(
			/\$[({]?(\w+)[)}]?/gu,
			(text, variable: string) =>
				textAt(
					listAt(container, 'env').findLast(({name}) => name === variable),
					'value',
				) ?? text,
		);

/** Lists the addresses in the arguments and variables of a pod or workload, and in the configuration that it reads. */
export function listConfiguredAddresses(graph: ResourceGraph, workload: ApiObject): readonly Address[] {
	const pod = getPodTemplate(workload);
	const settings = getAllContainers(pod).flatMap(container => [
		getCommandLine(container),
		// Of two variables with one name, the later wins.
		...new Map(listAt(container, 'env').map(variable => [textAt(variable, 'name'), textAt(variable, 'value')]))
			.entries()
			.map(([name, value]) => `${name}=${value ?? ''}`),
	]);
	const files = [...new Set(graph.edgesFrom(workload, 'config').flatMap(({targets}) => targets))].flatMap(config => {
		const uses = listConfigUses(pod, getLiveObjectName(config));
		return [...readConfigData(config)]
			.filter(([key]) => uses.some(({keys}) => keys?.includes(key) ?? true))
			.map(([key, value]) => `${key}=${value}`);
	});
	const text = [...settings, ...files].join('\n');
	// A host and its port are often two variables with one prefix.
	const ports = new Map(text.matchAll(/^(\w*)PORT=(\d+)$/gmu).map(([, prefix, port]) => [prefix, port]));
	return listAddresses(
		text.replaceAll(/^(\w+_)HOST(?:NAME)?=[\w.-]+$/gmu, (setting, prefix: string) =>
			ports.has(prefix) ? `${setting}:${ports.get(prefix)}` : setting,
		),
		getNamespace(workload),
	);
}
