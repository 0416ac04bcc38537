/** The limit of a complete list: start, both metadata requests at once, parse, the newest of each release, print. In JavaScript, so that nothing is stripped of types first. */
import fs from 'node:fs';
import https from 'node:https';
import process from 'node:process';

const {AUTHORITY: authority, SERVER: server, TOKEN: token} = process.env;
const agent = new https.Agent({keepAlive: true, ca: fs.readFileSync(authority)});
const headers = {
	authorization: `Bearer ${token}`,
	accept: 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1',
};

const get = async selector =>
	new Promise((resolve, reject) => {
		const call = https.get(
			`${server}/api/v1/secrets?labelSelector=${encodeURIComponent(selector)}`,
			{agent, headers},
			answer => {
				const parts = [];
				answer.on('data', part => {
					parts.push(part);
				});
				answer.on('end', () => {
					resolve(JSON.parse(Buffer.concat(parts)).items);
				});
			},
		);
		call.on('error', reject);
	});

const newest = new Map();
const lists = await Promise.all([get('owner=helm,status!=superseded'), get('owner=helm,status=superseded')]);
for (const {
	metadata: {namespace, labels},
} of lists.flat()) {
	const key = `${namespace}/${labels.name}`;
	const version = Number(labels.version);
	if (!(newest.get(key)?.version > version)) {
		newest.set(key, {version, status: labels.status});
	}
}

process.stdout.write(`${[...newest].map(([key, {version, status}]) => `${key} ${version} ${status}`).join('\n')}\n`);
agent.destroy();
