/**
 * Runs a user's handler module in a context of its own, which has the simulation's clock and randomness, no timers and
 * no I/O. That keeps runs deterministic. It is no security boundary: the module is trusted like any code of the user.
 */
import * as z from 'zod';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { Journal } from '../../kernel/journal.ts';
import type { RandomStream } from '../../kernel/random.ts';
import { longestTaskBegan } from '../../world/records/announcements.ts';
import { fieldTable, shortText } from '../../scenario/values/values.ts';
import type { Attempt, Handler, Handling, Publication } from '../../clients/handler.ts';
import { findApplicationId, RETRIES } from '../../clients/job-headers.ts';
import { handlerLogged, handlerThrew } from '../../world/records/applications.ts';
import type { HandlerContext, HandlerMessage } from './handler-api.ts';
import { HANDLER_GLOBALS } from './handler-globals.ts';

/** The real time after which a call counts as endless. */
const CALL_LIMIT_MS = 5_000;
/** The number of different exceptions that are recorded. Their texts can differ for each message. */
const EXCEPTIONS_MAX = 20;
/** Of each client's console output, this many lines of this length are recorded. */
const LOG_LINES_MAX = 100;
const LOG_CHARACTERS_MAX = 500;
const DAY_MS = 86_400_000;

const milliseconds = z
  .number()
  .min(0)
  .max(365 * DAY_MS);

const resultSchema = z
  .strictObject({
    durationMs: milliseconds.optional(),
    failed: z.boolean().optional(),
    settle: z.enum(['ack', 'reject', 'requeue', 'crash', 'none']).optional(),
    publish: z
      .array(
        z.strictObject({
          exchange: shortText.default(''),
          routingKey: shortText,
          headers: fieldTable.default({}),
          persistent: z.boolean().default(true),
          expirationMs: milliseconds.optional(),
          retry: z.boolean().default(false),
        }),
      )
      .max(1_000)
      .optional(),
  })
  .default({});

/** Values cross as JSON, so that the handler cannot change a message that queues share. */
const CALL = `(() => {
  const [message, context] = JSON.parse(host.input);
  try {
    const result = (module.exports.default ?? module.exports)(message, { ...context, random: Math.random });
    if (typeof result?.then !== 'function') return JSON.stringify({ result });
    result.then(undefined, () => {});
    return JSON.stringify({ isAsync: true });
  } catch (error) {
    if (error instanceof ReferenceError) throw error;
    return JSON.stringify({ thrown: String(error).slice(0, 200) });
  }
})()`;

interface HandlerOutcome {
  readonly result?: unknown;
  readonly thrown?: string;
  readonly isAsync?: true;
}

/** A handler module has broken its contract. The run cannot go on. */
export class HandlerError extends Error {
  constructor(
    readonly workload: string,
    message: string,
  ) {
    super(message);
    this.name = 'HandlerError';
  }
}

export interface ModuleSurroundings {
  readonly workload: string;
  readonly journal: Journal;
  readonly random: RandomStream;
  /** The time since the start of the scenario. */
  readonly nowUs: () => number;
  /** The built-in handler of the workload, which gives the default duration and a service's default output. */
  readonly usual: Handler;
}

interface VmScript {
  runInContext(context: object, options: { timeout: number }): unknown;
}

/** What is used of Node's `process`. The engine is also compiled for browsers, without Node's types. */
declare const process: {
  getBuiltinModule(name: 'node:vm'): {
    createContext(globals: object, options: { microtaskMode: 'afterEvaluate' }): object;
    Script: new (code: string) => VmScript;
  };
};

/** Loads the module for one client, which has the module's variables to itself. */
export function loadHandlerModule(
  { file, code }: { readonly file: string; readonly code: string },
  { workload, journal, random, nowUs, usual }: ModuleSurroundings,
): Handler {
  const refuse = (problem: string): never => {
    throw new HandlerError(workload, `the handler ${file} ${problem}`);
  };
  // A static import would keep the engine from being bundled for browsers, which never get this far.
  const vm = process.getBuiltinModule('node:vm');
  let logged = 0;
  const log = (line: string): void => {
    logged += 1;
    if (logged <= LOG_LINES_MAX)
      journal.record(handlerLogged, { workload, text: line.slice(0, LOG_CHARACTERS_MAX) });
    if (logged === LOG_LINES_MAX + 1)
      journal.record(handlerLogged, { workload, text: '(further lines are left out)' });
  };
  const host = { input: '', random: () => random.next(), nowMs: () => nowUs() / 1_000, log };
  const context = vm.createContext({ host }, { microtaskMode: 'afterEvaluate' });
  const run = (script: () => VmScript, occasion: string): unknown => {
    try {
      return script().runInContext(context, { timeout: CALL_LIMIT_MS });
    } catch (error) {
      const { code: reason, name } = (error ?? {}) as { readonly code?: string; readonly name?: string };
      if (reason === 'ERR_SCRIPT_EXECUTION_TIMEOUT')
        return refuse(`did not return within ${CALL_LIMIT_MS / 1_000} s ${occasion}`);
      const hint = ". A handler has console and JavaScript's own globals, but not those of Node.js";
      return refuse(`threw ${String(error)} ${occasion}${name === 'ReferenceError' ? hint : ''}`);
    }
  };
  const definition = `${HANDLER_GLOBALS}(() => {${code}\n})(); typeof (module.exports.default ?? module.exports)`;
  if (run(() => new vm.Script(definition), 'while it was loaded') !== 'function')
    refuse('has no function as its default export');
  const call = new vm.Script(CALL);
  const exceptions = new Map<string, RecordNumber>();
  let longestUs = 0;
  return (attempt, surroundings) => {
    const message = describeMessage(attempt, journal);
    const failure = surroundings.findFailure(attempt)?.kind ?? null;
    const given: Omit<HandlerContext, 'random'> = { nowMs: host.nowMs(), failure };
    host.input = JSON.stringify([message, given]);
    const { result, thrown, isAsync } = JSON.parse(
      String(run(() => call, `for message ${message.id}`)),
    ) as HandlerOutcome;
    if (isAsync) refuse('must be synchronous: return durationMs instead of waiting');
    const defaults = usual(attempt, surroundings);
    if (thrown !== undefined) {
      if (!exceptions.has(thrown) && exceptions.size < EXCEPTIONS_MAX)
        exceptions.set(thrown, journal.record(handlerThrew, { workload, text: thrown }));
      return { durationUs: defaults.durationUs, failed: true, because: exceptions.get(thrown) ?? NO_RECORD };
    }
    const parsed = resultSchema.safeParse(result);
    if (!parsed.success) {
      const { path, message: text } = parsed.error.issues[0]!;
      return refuse(`returned an invalid ${path.join('.') || 'result'} for message ${message.id} (${text})`);
    }
    const handling = convertResult(parsed.data, attempt, defaults, failure !== null);
    if (parsed.data.durationMs !== undefined && handling.durationUs > longestUs) {
      longestUs = handling.durationUs;
      journal.announce(longestTaskBegan, { workload, durationUs: longestUs });
    }
    return handling;
  };
}

function describeMessage({ message, queue, redelivered, number }: Attempt, journal: Journal): HandlerMessage {
  const { publisher, sequence } = findApplicationId(message);
  const { exchange, routingKey, properties } = message;
  return {
    id: `${journal.text(publisher)}-${sequence}`,
    number: sequence,
    queue,
    exchange,
    routingKey,
    headers: properties.headers ?? {},
    redelivered,
    attempt: number,
  };
}

function convertResult(
  result: z.output<typeof resultSchema>,
  { message, number }: Attempt,
  defaults: Handling,
  isDoomed: boolean,
): Handling {
  const { durationMs, settle } = result;
  const failed = result.failed === true || settle === 'reject' || settle === 'requeue' || settle === 'crash';
  const publish = result.publish?.map(
    ({ exchange, routingKey, headers, persistent, expirationMs, retry }): Publication => ({
      role: retry ? 'copy' : 'output',
      exchange,
      routingKeys: [routingKey],
      properties: {
        persistent,
        headers: retry ? { ...headers, [RETRIES]: number } : headers,
        ...(expirationMs !== undefined && { expirationMs: Math.round(expirationMs) }),
      },
      mandatory: false,
      bodyBytes: message.bodyBytes,
    }),
  );
  const answer = settle ?? (publish?.some(({ role }) => role === 'copy') === true ? 'ack' : undefined);
  const published = publish ?? (failed || isDoomed ? [] : (defaults.publish ?? []));
  return {
    durationUs: durationMs === undefined ? defaults.durationUs : Math.round(durationMs * 1_000),
    failed,
    ...(answer !== undefined && { settle: answer }),
    ...(settle !== undefined && { isSettledByHandler: true }),
    publish: published.map((each) => ({ ...each, isFromModule: true })),
  };
}
