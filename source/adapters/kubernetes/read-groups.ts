import type {LimitFunction} from 'p-limit';
import type {Problem, ProblemCode} from '../../core/problem/problem.ts';
import type {Connection} from './connection.ts';
import {getObject, type Answered} from './get-object.ts';
import {listWanted, type Group} from './list-wanted.ts';

/**
 * From this batch size, a list is cheaper than individual GETs: a page of 40 resources takes as long as one to three
 * GETs (kube-apiserver 1.37.2 on loopback).
 */
const fewestToList = 3;

/** After one of these errors, all remaining requests would fail too. */
const endsAll: ReadonlySet<ProblemCode> = new Set(['interrupted', 'unauthorized', 'unreachable', 'kubeconfig-invalid']);

/** Returns an empty map if the list is forbidden or the server fails it, because individual GETs may still succeed. */
const listGroup = async (connection: Connection, group: Group, signal: AbortSignal): Promise<ReadonlyMap<string, Answered>> => {
	const listed = await listWanted(connection, group, signal);
	if (listed.ok) {
		return listed.value;
	}

	const isOver = endsAll.has(listed.problem.code) || listed.problem.code === 'timed-out';
	return new Map(isOver ? group.names.map(name => [name, listed]) : []);
};

/** Reads batches concurrently within `limit`, using either a list or individual GETs for each. */
export const readGroups = async (connection: Connection, limit: LimitFunction, groups: readonly Group[], signal: AbortSignal): Promise<ReadonlyArray<ReadonlyMap<string, Answered | null>>> => {
	let ended: Problem | null = null;
	const inTurn = async <T>(work: () => Promise<T>, over: (problem: Problem) => T): Promise<T> => limit(async () => ended === null ? work() : over(ended));
	const note = (answer: Answered | null): void => {
		if (answer?.ok === false && endsAll.has(answer.problem.code)) {
			ended ??= answer.problem;
		}
	};

	return Promise.all(groups.map(async group => {
		const {resource, names} = group;
		const answers = new Map<string, Answered | null>(names.length < fewestToList
			? []
			: await inTurn(async () => listGroup(connection, group, signal), problem => new Map(names.map(name => [name, {ok: false, problem}]))));
		for (const answer of answers.values()) {
			note(answer);
		}

		// If an extension API server hangs, wait for one timeout per kind instead of one per resource.
		let silent: Answered | null = null;
		await Promise.all(names.filter(name => !answers.has(name)).map(async name => inTurn(async () => {
			const answer: Answered | null = silent ?? await getObject(connection, resource, name, signal);
			note(answer);
			silent = answer?.ok === false && answer.problem.code === 'timed-out' ? answer : silent;
			answers.set(name, answer);
		}, problem => {
			answers.set(name, {ok: false, problem});
		})));
		return answers;
	}));
};
