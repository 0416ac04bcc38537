import {isApiObject} from '../../core/object/api-value.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {parseAnswer, type Answer} from './answer.ts';
import type {Connection} from './connection.ts';
import {refusalOf, type Asked} from './refusal.ts';

type ListRequest = {
	/** The collection path, without a query string. */
	readonly path: string;
	/** Label and field selectors, as query parameters. */
	readonly query: Readonly<Record<string, string>>;
	readonly accept: string;
	readonly asked: Asked;
	readonly pageSize: number;
	/** Whether to prefetch the next page while parsing this one. Wasteful if the caller may stop early. */
	readonly ahead: boolean;
	/** Called when the response starts. Any list requested after that sees a snapshot at least as recent. */
	readonly onHeaders: (() => void) | null;
};

type ListPage = {
	readonly items: readonly unknown[];
	/** True for the first page, including after a restart. Discard any earlier pages. */
	readonly anew: boolean;
	readonly last: boolean;
	/** Length of the response body in characters. */
	readonly size: number;
	/** The list's resourceVersion, or null if the server omitted it. */
	readonly resourceVersion: string | null;
	readonly serverTime: number | null;
};

type Page = {readonly items?: readonly unknown[] | null; readonly metadata?: {readonly resourceVersion?: string; readonly continue?: string}};

/** A list restarts when its continue token expires (410 Gone), which takes several minutes. */
const maxRestarts = 2;

/**
 * Reads the continue token from the start of a response, or returns null if it is not there.
 *
 * The server writes list metadata before the items, so the next page can be requested before parsing megabytes of JSON.
 */
const tokenAhead = (text: string): string | null => {
	const metadata = /^\{(?:"kind":"\w+",)?(?:"apiVersion":"[\w.\/]+",)?"metadata":(?<metadata>\{[^\{\}]*\})/v.exec(text.slice(0, 4096))?.groups?.['metadata'];
	try {
		return metadata === undefined ? null : (JSON.parse(metadata) as NonNullable<Page['metadata']>).continue ?? null;
	} catch {
		return null;
	}
};

const readPage = (answer: Answer, server: string): Result<Page> => {
	const parsed = parseAnswer(answer, server);
	if (!parsed.ok) {
		return parsed;
	}

	return isApiObject(parsed.value)
		? ok(parsed.value as Page)
		: fail('server-error', `The server at ${server} returned an unexpected response to a list request.`, 'Check the server address in the kubeconfig.');
};

/**
 * Yields every page of a list. Restarts up to `maxListRestarts` times if the continue token expires.
 *
 * Errors: connection errors, `forbidden` with the missing permission, `server-error`.
 */
export async function * listPages(connection: Connection, {path, query, accept, asked, pageSize, ahead, onHeaders}: ListRequest, signal: AbortSignal): AsyncGenerator<ListPage, Result<null>, void> {
	const ask = async (token: string): ReturnType<Connection['get']> => {
		const parameters = new URLSearchParams({...query, limit: String(pageSize), ...token !== '' && {continue: token}});
		return connection.get(`${path}?${parameters.toString()}`, accept, signal, onHeaders);
	};

	let token = '';
	let restarts = 0;
	let asking = ask(token);
	for (;;) {
		const answered = await asking;
		if (!answered.ok) {
			return answered;
		}

		const {value: answer} = answered;
		if (answer.status === 410 && token !== '' && restarts < maxRestarts) {
			restarts += 1;
			token = '';
			asking = ask(token);
			continue;
		}

		const refusal = refusalOf(answer, asked, connection.server);
		if (refusal !== null) {
			return {ok: false, problem: refusal};
		}

		const next = ahead ? tokenAhead(answer.text) : null;
		if (next !== null) {
			asking = ask(next);
		}

		const read = readPage(answer, connection.server);
		if (!read.ok) {
			return read;
		}

		const {items, metadata} = read.value;
		const anew = token === '';
		token = metadata?.continue ?? '';
		yield {
			items: items ?? [],
			anew,
			last: token === '',
			size: answer.text.length,
			resourceVersion: metadata?.resourceVersion ?? null,
			serverTime: answer.serverTime,
		};
		if (token === '') {
			return ok(null);
		}

		if (token !== next) {
			asking = ask(token);
		}
	}
}
