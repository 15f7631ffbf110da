/**
 * One health check of HAProxy. It opens a port of the server (CLI-16), and with `option httpchk` also requests a page
 * (CLI-40). Not modelled: checks that speak other protocols, and agents.
 */
import { HTTP_PORTS } from '../catalog/versions/ports.ts';
import type { HttpRequest } from '../catalog/versions/probe-effects.ts';
import type { RecordNumber } from '../kernel/record-values.ts';
import { AMQP_PORT } from '../rabbitmq/broker/amqp/methods.ts';
import type { DialFailure, Dialling, DialRequest } from '../world/network/dial.ts';

export interface HttpCheck extends HttpRequest {
  /** The statuses with which the check passes, of those that a node can answer. */
  readonly passesWith: readonly number[];
}

export interface CheckSpec {
  /** Without checks, every server counts as up. */
  readonly isOff?: true;
  readonly interUs: number;
  /** The interval between checks while the server is neither fully up nor fully down. Null: the same as `interUs`. */
  readonly fastInterUs: number | null;
  /** The interval between checks while the server is down. Null: the same as `interUs`. */
  readonly downInterUs: number | null;
  readonly rise: number;
  readonly fall: number;
  /** `on-marked-down shutdown-sessions`: established connections end when the server is marked down (CLI-17). */
  readonly shutdownSessions: boolean;
  /** Absent: the port of AMQP. */
  readonly port?: number;
  /** `timeout check`: the time for the answer once connected. Absent: the whole check has one interval. */
  readonly answerUs?: number;
  readonly http?: HttpCheck;
}

const REASONS: Readonly<Record<DialFailure, string>> = {
  refused: 'Layer4 connection problem, info: "Connection refused"',
  timeout: 'Layer4 timeout',
};

/** The ports and HTTP pages of the nodes. Only AMQP and the other messaging protocols have simulated sockets. */
export interface ServerEndpoints {
  accepts(server: string, port: number): boolean;
  /** The status that the request gets while the node is healthy. */
  findUsualStatus(server: string, port: number, request: HttpRequest): number;
  /** A node that hangs never calls `answer`. */
  request(server: string, port: number, request: HttpRequest, answer: (status: number) => void): void;
  /** The record of an alarm or a lost peer, which can make a page fail; `NO_RECORD` if none. Only for the journal. */
  findTrouble(server: string): RecordNumber;
}

export interface CheckOptions {
  readonly check: CheckSpec;
  readonly limits: { readonly connectUs: number };
  readonly endpoints: ServerEndpoints;
}

interface CheckingProcess {
  readonly nowUs: number;
  dial(request: Omit<DialRequest, 'from'>): Dialling;
  after(delayUs: number, action: () => void): void;
}

/** Gets HAProxy's text for a failed check, or null. */
type CheckDone = (failure: string | null) => void;

const NOT_HTTP = 'Layer7 invalid response';

function judgeStatus({ passesWith }: HttpCheck, status: number): string | null {
  return passesWith.includes(status) ? null : `Layer7 wrong status, code: ${status}`;
}

/** Why even a healthy server fails every check; null if it passes. */
export function findLastingFailure({ check, endpoints }: CheckOptions, server: string): string | null {
  const { http, port = AMQP_PORT } = check;
  if (http === undefined) return null;
  return HTTP_PORTS.includes(port)
    ? judgeStatus(http, endpoints.findUsualStatus(server, port, http))
    : NOT_HTTP;
}

export function runCheck(
  process: CheckingProcess,
  options: CheckOptions,
  server: string,
  done: CheckDone,
): void {
  const { check, limits, endpoints } = options;
  const { interUs, answerUs, http, port = AMQP_PORT } = check;
  const dueUs = process.nowUs + interUs;
  const connected = (): void => {
    if (http === undefined) return done(null);
    if (!HTTP_PORTS.includes(port)) return done(NOT_HTTP);
    let isOver = false;
    const end: CheckDone = (failure) => {
      if (!isOver) done(failure);
      isOver = true;
    };
    process.after(answerUs ?? Math.max(0, dueUs - process.nowUs), () => end('Layer7 timeout'));
    endpoints.request(server, port, http, (status) => end(judgeStatus(http, status)));
  };
  process.dial({
    to: server,
    port,
    timeoutUs: answerUs === undefined ? interUs : Math.min(interUs, limits.connectUs),
    options: { chatterIntervalUs: 0 },
    opened: (end) => {
      end.close('reset');
      connected();
    },
    // A port without a simulated socket refuses too, which shows that its host is reachable.
    failed: (reason) => {
      if (reason === 'refused' && port !== AMQP_PORT && endpoints.accepts(server, port)) connected();
      else done(REASONS[reason]);
    },
  });
}
