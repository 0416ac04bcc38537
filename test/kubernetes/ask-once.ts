/** Sends one request to the URL in the first argument, with no kubeconfig CA, and prints the status or error code. */
import process from 'node:process';
import {reach} from './reach.ts';

const connection = reach(process.argv[2]!);
const answer = await connection.get('/api', 'application/json', new AbortController().signal, null);
connection.close();
process.stdout.write(`${answer.ok ? answer.value.status : answer.problem.code}\n`);
