/** The only code that asks the cluster for a container's log. `test/health/log-reader.test.ts` enforces that. */
import {getContainerStatuses, getName, textAt} from '../../kubernetes/fields.ts';
import {parseLogLine, redactLogLines} from '../../kubernetes/log-lines.ts';
import type {LogQuery} from '../../kubernetes/types.ts';
import type {Redactor} from '../../redact/types.ts';
import {toReadFailure, type ReadFailure} from '../../session/read-errors.ts';
import type {Session} from '../../session/types.ts';
import {isApiObject, type ApiObject} from '../../shared/json.ts';
import {ok, type Result} from '../../shared/result.ts';
import type {SafeText} from '../../shared/safe-text.ts';
import {learnPodSecrets} from './secrets.ts';

export const logLimits = {lines: 300, bytes: 64 * 1024};

/** Pass `live` if the pod has been read already, or may be deleted soon. */
type LogRequest = LogQuery & {readonly live?: ApiObject};

type LogTail<Line> = {
	/** Null if the pod or that run of the container does not exist. */
	readonly lines: readonly Line[] | null;
	/** The Secrets whose values may be visible in `lines`. */
	readonly unreadSecrets: readonly ReadFailure[];
};

/** Registers the secrets that a log names in one line, so that they are hidden in the others too. */
export function learnLogSecrets(redactor: Pick<Redactor, 'learnJson'>, lines: readonly string[]): void {
	redactor.learnJson({log: lines.map(line => parseLogLine(line).text).join('\n')});
}

/** A container reads its Secrets when it starts. */
const identifyRun = (pod: ApiObject): string =>
	JSON.stringify([
		textAt(pod, 'metadata.namespace'),
		getName(pod),
		textAt(pod, 'metadata.uid'),
		getContainerStatuses(pod).map(({containerID}) => containerID),
	]);

/** Reads a pod's Secrets once per container start, so keep a reader for as long as you poll. */
export class LogReader {
	readonly #session: Pick<Session, 'cluster' | 'redactor'>;
	readonly #learned = new Map<string, Promise<readonly ReadFailure[]>>();

	constructor(session: Pick<Session, 'cluster' | 'redactor'>) {
		this.#session = session;
	}

	/**
	 * Registers the Secrets of several pods at once. Termination messages and probe output can quote them too.
	 * @returns The Secrets that could not be read.
	 */
	async learnSecrets(pods: readonly ApiObject[], signal: AbortSignal): Promise<readonly ReadFailure[]> {
		const runs = pods.map(pod => identifyRun(pod));
		const fresh = pods.filter((_, index) => !this.#learned.has(runs[index]!));
		const learning = learnPodSecrets(this.#session, fresh, signal);
		for (const run of runs.filter(run => !this.#learned.has(run))) {
			this.#learned.set(run, learning);
		}

		const failures = await Promise.all(runs.map(async run => this.#learned.get(run)!));
		return [...new Set(failures.flat())];
	}

	async read(request: LogRequest, signal: AbortSignal): Promise<Result<LogTail<SafeText>>> {
		const result = await this.readUnredacted(request, signal);
		if (!result.ok) {
			return result;
		}

		const {lines, unreadSecrets} = result.value;
		return ok({lines: lines && (redactLogLines(lines, this.#session.redactor.text) as SafeText[]), unreadSecrets});
	}

	/** For backups, and for logs that are redacted only if they are quoted. The redactor still learns their secrets. */
	async readUnredacted({live, ...query}: LogRequest, signal: AbortSignal): Promise<Result<LogTail<string>>> {
		const {cluster, redactor} = this.#session;
		const [log, unreadSecrets] = await Promise.all([
			cluster?.log(query, signal) ?? ok(null),
			live === undefined ? this.#learnPod(query, signal) : this.learnSecrets([live], signal),
		]);
		if (!log.ok) {
			return log;
		}

		learnLogSecrets(redactor, log.value ?? []);
		return ok({lines: log.value, unreadSecrets: log.value === null ? [] : unreadSecrets});
	}

	/** A pod can be replaced by one of the same name that uses other Secrets, so it is read each time. */
	async #learnPod({namespace, pod: name}: LogQuery, signal: AbortSignal): Promise<readonly ReadFailure[]> {
		const [pod] =
			(await this.#session.cluster?.read([{apiVersion: 'v1', kind: 'Pod', namespace, name}], signal)) ?? [];
		const subject = `logs may show values of the Secrets of Pod/${name}`;
		if (pod?.ok === false) {
			return [toReadFailure(subject, 'get pods', pod.problem)];
		}

		return pod?.value.found === 'here' && isApiObject(pod.value.value)
			? this.learnSecrets([pod.value.value], signal)
			: [{what: `${subject}: the pod was not found`, verb: null}];
	}
}
