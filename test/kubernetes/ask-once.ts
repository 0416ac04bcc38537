/** Sends one request to the URL in the first argument, with no kubeconfig CA, and prints the status or error code. */
import process from 'node:process';
import {connectToServer} from './connect.ts';

const connection = connectToServer(process.argv[2]!);
const response = await connection.get('/api', 'application/json', new AbortController().signal, null);
connection.close();
process.stdout.write(`${response.ok ? response.value.status : response.problem.code}\n`);
