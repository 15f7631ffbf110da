/** Explains why an application did not recover: the broker's last event, and how the application failed to react. */
import { type ClientEvent, CLOSED_BY_APPLICATION } from '../serve/index.ts';
import type { Shortfall } from './judge.ts';

export type FailureKind =
  | 'ended'
  | 'not-connected'
  | 'silent'
  | 'cancelled'
  | 'channel-closed'
  | 'not-subscribed'
  | 'not-restored'
  | 'stuck'
  | 'multiplies-output'
  | 'does-not-publish';

export interface FailoverReason {
  readonly because: FailureKind;
  /** A predicate whose subject is the application: `did not reconnect`. */
  readonly sentence: string;
}

/** The state of the application when the drill has given it up. */
export interface FinalState {
  /** Client events since the fault. */
  readonly events: readonly ClientEvent[];
  readonly connections: number;
  /** True if fewer of its MQTT clients are connected than before the fault. */
  readonly lacksMqttClient: boolean;
  /** True if the application consumes from as many queues as before the fault, as far as the brokers know. */
  readonly isSubscribed: boolean;
  /** True if the application keeps a connection that its node has forgotten. */
  readonly hasDeadConnection: boolean;
  /** The heartbeat that the application has agreed to, in seconds. 0: none. */
  readonly heartbeatS: number;
  /** The time for which the drill has waited, in seconds. */
  readonly waitedS: number;
  /** The last end of the application's process, if it was ended when the drill gave up. */
  readonly lastEnd: string | undefined;
  /** True if the application is started again when it ends. */
  readonly isSupervised: boolean;
  readonly consumes: boolean;
  readonly shortfall: Shortfall;
}

export function findReason(state: FinalState): FailoverReason {
  const { connections, isSubscribed, hasDeadConnection, heartbeatS, lastEnd, consumes } = state;
  // An application that closes its connection itself does so because of an earlier event.
  const events = state.events.filter(({ text }) => text !== CLOSED_BY_APPLICATION);
  // The first end that the application has not answered counts. Later ends follow from it.
  const unanswered = events.slice(events.findLastIndex(({ event }) => ANSWERS.includes(event)) + 1);
  const first = unanswered.find(({ event }) => ENDS.includes(event));
  if (lastEnd !== undefined && connections === 0 && !hasDeadConnection)
    return {
      because: 'ended',
      sentence: `${state.isSupervised ? 'keeps exiting' : 'exited'}: ${lastEnd}`,
    };
  if (hasDeadConnection && first === undefined) {
    const notices =
      heartbeatS === 0
        ? '(heartbeats are disabled)'
        : `within ${state.waitedS} s (heartbeat timeout ${heartbeatS} s)`;
    return { because: 'silent', sentence: `did not detect the dead connection ${notices}` };
  }
  if (connections > 0 && state.lacksMqttClient)
    return { because: 'not-connected', sentence: 'reconnected only some of its clients' };
  if (connections > 0 && isSubscribed) return explainShortfall(state.shortfall, consumes);
  if (connections === 0 && events.at(-1)?.event === 'connection_refused')
    return {
      because: 'not-connected',
      sentence: 'did not reconnect after a node had refused its connection',
    };
  switch (first?.event) {
    case 'consumer_cancelled':
      return unanswered.some(({ event, code }) => event === 'channel_closed' && code === 404)
        ? {
            because: 'channel-closed',
            sentence: 'resubscribed too early after basic.cancel (404), and did not retry',
          }
        : { because: 'cancelled', sentence: 'did not resubscribe after basic.cancel' };
    case 'channel_closed':
      return {
        because: 'channel-closed',
        sentence: `did not reopen the closed channel${formatError(first)}`,
      };
    default:
      return connections > 0
        ? { because: 'not-subscribed', sentence: 'reconnected, but did not resubscribe' }
        : {
            because: 'not-connected',
            sentence: `did not reconnect after losing the connection${formatError(first)}`,
          };
  }
}

/** The reason for an application that is connected, and has as many consumers as before. */
function explainShortfall({ setup, intake, outputs, surplus }: Shortfall, consumes: boolean): FailoverReason {
  if (surplus !== undefined)
    return {
      because: 'multiplies-output',
      sentence: `keeps publishing ${surplus.now} messages for input that caused ${surplus.before} before, as if a handler were registered again`,
    };
  if (setup !== undefined)
    return { because: 'not-restored', sentence: `resubscribed, but did not restore ${setup}` };
  if (intake === 'rejects')
    return { because: 'stuck', sentence: 'resubscribed, but rejects messages that it acknowledged before' };
  if (intake === 'silent')
    return { because: 'stuck', sentence: 'resubscribed, but does not acknowledge messages' };
  const [first] = outputs;
  if (first !== undefined && outputs.every(({ kind }) => kind === 'queue' || kind === 'reply')) {
    const fault =
      first.kind === 'queue'
        ? `no longer reach queue "${first.name}"`
        : 'name a reply queue that it has lost';
    return { because: 'not-restored', sentence: `publishes again, but its messages ${fault}` };
  }
  return {
    because: 'does-not-publish',
    sentence: consumes
      ? 'consumes again, but no longer publishes its output'
      : 'reconnected, but no longer publishes its output',
  };
}

const ANSWERS: readonly ClientEvent['event'][] = ['connection_opened', 'consumer_started'];
/** The events after which an application has to do something. */
const ENDS: readonly ClientEvent['event'][] = ['connection_lost', 'channel_closed', 'consumer_cancelled'];

const TEXT_CHARACTERS = 60;

/** The error of an event in brackets: ` (406 delivery acknowledgement on channel 1 timed out)`. */
function formatError(event: ClientEvent | undefined): string {
  if (event?.code === undefined || event.code === 0) return '';
  const text = (event.text ?? '').replace(/^[A-Z_]+ - /, '').replace(/\. .*$/s, '');
  return ` (${event.code} ${text.length > TEXT_CHARACTERS ? `${text.slice(0, TEXT_CHARACTERS)}…` : text})`;
}

type Remedies = Partial<Record<FailureKind, string>>;

const BUNNY =
  'exit with a failure code when channel.open? or channel.any_consumers? is false, so that the supervisor restarts the process';
const JAVA =
  'exit with a failure code when channel.consumerCount(queue) is 0 or throws, so that the supervisor restarts the process';

/**
 * Fixes by library. Each one was tested: with it, the application recovered in the drill. Some of the fixes that
 * manuals and forum threads suggest do not work.
 */
const REMEDIES: Readonly<Record<string, Remedies>> = {
  amqplib: {
    'does-not-publish': 'create the publishing channel again after each reconnect',
    'multiplies-output': 'register each handler once, not again after each reconnect',
    cancelled: 'when the consume() callback receives null, close the connection and reconnect',
    'not-connected': "reconnect and open a new channel in connection.on('close', ...)",
  },
  pika: {
    'channel-closed': 'catch AMQPError, not only AMQPConnectionError, and reconnect',
  },
  'amqp-client.js': {
    silent: 'enable heartbeats in the connection URL with ?heartbeat=10',
  },
  bunny: {
    cancelled: BUNNY,
    'channel-closed': BUNNY,
    'not-subscribed': BUNNY,
  },
  'RabbitMQ Java client': {
    cancelled: JAVA,
    'channel-closed': JAVA,
    'not-subscribed': JAVA,
  },
  'php-amqplib': {
    silent: 'set a heartbeat, call wait() with a timeout, and then checkHeartBeat()',
  },
};

export function findRemedy({ because }: FailoverReason, library: string): string | null {
  return REMEDIES[library]?.[because] ?? null;
}
