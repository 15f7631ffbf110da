/** Says what each kind of recorded wait means for a causal chain. `record-traits.ts` describes the fields. */
import { redeliveryIgnored } from '../../../../world/records/applications.ts';
import { isRefusal } from '../trace.ts';
import { type RecordContext, type RecordTraits, identifyLength } from './record-traits.ts';

/** True if the next wait of the client is of this kind, so that this one did not end the disruption. */
function isFollowedByFailure({ history, record }: RecordContext, client: string, kind: string): boolean {
  const waits = history.waits.list('client', client);
  return waits[waits.findIndex((wait) => wait.record === record) + 1]?.kind === kind;
}

/** True if the client waited for the whole of its `reconnect`, and not only until it was closed. */
function isDelayOver({ record, cited }: RecordContext): boolean {
  const written = cited('reconnect') ?? '';
  const delayUs = Number.parseFloat(written) * (written.endsWith('ms') ? 1_000 : 1_000_000);
  return record.untilUs !== Infinity && record.untilUs - record.timeUs >= delayUs;
}

/** What a client that could not connect to `node` had left to try. */
export function findPersistence(node: string, { cited, history }: RecordContext) {
  return {
    // A proxy or a Kubernetes Service counts as several addresses, even if the wait names one pod.
    hasOthers: cited('via') !== `[${node}]` || history.node(node).states.latest === undefined,
    isFinal: cited('reconnect') === 'never',
    hangs: cited('connection_timeout') === 'never',
  };
}

type WaitTraits = Omit<RecordTraits, 'actor'>;
type WaitTraitsFinder = (subject: string, on: string, context: RecordContext) => WaitTraits;

const REFUSED: WaitTraits = { variant: 'refused', identity: 'refused' };

export const WAIT_TRAITS: Readonly<Partial<Record<string, WaitTraitsFinder>>> = {
  reconnect: (client, _, context) => {
    const { record, history } = context;
    if (isRefusal(record.causes[0], history) && isFollowedByFailure(context, client, 'reconnect'))
      return REFUSED;
    if (!isDelayOver(context) || isFollowedByFailure(context, client, 'server')) return {};
    return {
      variant: 'delay_over',
      identity: identifyLength(record.untilUs - record.timeUs),
      timeUs: record.untilUs,
    };
  },
  no_reconnect: () => ({}),
  server: (_, node, context) => {
    const { hasOthers, isFinal, hangs } = findPersistence(node, context);
    return { identity: `${node} ${isFinal ? 'final' : hasOthers} ${hangs}` };
  },
  reopen: (client, _, context) => (isFollowedByFailure(context, client, 'reopen') ? REFUSED : {}),
  no_reopen: () => ({}),
  no_resubscribe: () => ({ hazard: 'HAZ-57', rule: 'CLI-7' }),
  missing_queue: (_, queue) => ({ identity: queue, rule: 'CLI-11' }),
  abandoned: () => ({ rule: 'CLI-5' }),
  lost_confirm: () => ({ rule: 'CLI-29' }),
  stopped: () => ({ isDetail: true }),
  frozen: () => ({ hazard: 'HAZ-56', rule: 'BRK-48' }),
  prefetch: (
    _client,
    _on,
    {
      cited,
      record: {
        causes: [cause],
      },
    },
  ) => ({
    ...(cause !== undefined && cause.type !== redeliveryIgnored && { variant: 'after_failure' }),
    identity: cited('ack') ?? '',
    rule: 'BRK-28',
    isOrigin: true,
  }),
  process_restart: (_client, _on, { record }) => ({
    identity: identifyLength(record.untilUs - record.timeUs),
  }),
  retry: () => ({ isOrigin: true }),
  batch: () => ({ isOrigin: true }),
  blocked: (_, node) => ({ identity: node, isDetail: true }),
  silence: (_, peer, { cited, history, record }) => {
    if (cited('keepalive') !== undefined) return { identity: peer, rule: 'MJ-1' };
    const isDown = cited('heartbeat') !== undefined && history.behind(record.number, 'outage') !== null;
    return { identity: peer, ...(isDown ? { rule: 'CLI-3' } : { hazard: 'HAZ-45', rule: 'NET-8' }) };
  },
  transfer: (_, node) => ({ identity: node, rule: 'QQ-53' }),
  snapshot: (_, node) => ({ identity: node, rule: 'QQ-61' }),
  deletion: (_, node) => ({ identity: node, rule: 'QQ-60' }),
  slow_link: (_, to) => ({ identity: to }),
  restart: () => ({ rule: 'BRK-53' }),
  no_restart: () => ({ rule: 'BRK-53' }),

  // Protocols besides AMQP 0-9-1.
  session: () => ({ hazard: 'P-HAZ-4', rule: 'MQ-11' }),
  metadata: (_, node) => ({ identity: node, rule: 'MQ-19' }),
  connect_unread: (_, node) => ({ identity: node, rule: 'MQ-22' }),
  credit: () => ({ hazard: 'P-HAZ-8', rule: 'A1-16' }),
  puback: () => ({ hazard: 'P-HAZ-2', rule: 'MQ-6', isOrigin: true }),
};
