/** One clause for each kind of wait. */
import { redeliveryIgnored } from '../../../model/world/records/applications.ts';
import type { LoggedRecord } from '../../analysis/facts/cluster/record-log.ts';
import { nameLink } from '../words/names.ts';
import { capitalise, formatSeconds } from '../words/phrases.ts';
import { findClientWords } from './client-words.ts';
import type { Clause, ClauseContext } from './clause.ts';
import { PROTOCOL_WAIT_CLAUSES } from './protocol-clauses.ts';
import { isRefusal } from '../../analysis/why/evidence/trace.ts';

type WaitWording = (subject: string, on: string, context: ClauseContext) => Omit<Clause, 'actor'>;

/** True if the next wait of the client is of this kind, so that this one did not end the disruption. */
function isFollowedByFailure({ history, record }: ClauseContext, client: string, kind: string): boolean {
  const waits = history.waits.list('client', client);
  return waits[waits.findIndex((wait) => wait.record === record) + 1]?.kind === kind;
}

function formatDelay({ record }: ClauseContext): string {
  return formatSeconds((record.untilUs - record.timeUs) / 1_000_000);
}

/** True if the client waited for the whole of its `reconnect`, and not only until it was closed. */
function isDelayOver({ record, cited }: ClauseContext): boolean {
  const written = cited('reconnect') ?? '';
  const delayUs = Number.parseFloat(written) * (written.endsWith('ms') ? 1_000 : 1_000_000);
  return record.untilUs !== Infinity && record.untilUs - record.timeUs >= delayUs;
}

function describeFullPrefetch(client: string, { causes: [cause] }: LoggedRecord): string {
  return cause === undefined || cause.type === redeliveryIgnored
    ? `The messages that consumer "${client}" left unacknowledged used up its prefetch`
    : `Consumer "${client}" left messages unacknowledged after failing to process them, which uses up its prefetch`;
}

export const WAIT_CLAUSES: Readonly<Record<string, WaitWording>> = {
  ...PROTOCOL_WAIT_CLAUSES,
  reconnect: (client, _, context) => {
    const { record, history } = context;
    if (isRefusal(record.causes[0], history) && isFollowedByFailure(context, client, 'reconnect'))
      return {
        text: `Client "${client}" kept reconnecting, and the broker kept closing its connection`,
        identity: 'refused',
      };
    if (!isDelayOver(context) || isFollowedByFailure(context, client, 'server'))
      return { text: `Client "${client}" waited to reconnect` };
    return {
      text: `Client "${client}" waited ${formatDelay(context)} to reconnect`,
      identity: formatDelay(context),
      timeUs: record.untilUs,
    };
  },
  no_reconnect: (client) => ({ text: `Client "${client}" never reconnects` }),
  server: (client, node, { cited, history }) => {
    // A proxy or a Kubernetes Service counts as several addresses, even if the wait names one pod.
    const hasOthers = cited('via') !== `[${node}]` || history.node(node).states.latest === undefined;
    const address = /^\[([^,]+)\]$/.exec(cited('via') ?? '')?.[1] ?? node;
    const rest = hasOthers ? '' : ', its only address';
    const isFinal = cited('reconnect') === 'never';
    const end = isFinal ? ' and never tries again' : rest;
    const hang = cited('connection_timeout') === 'never' ? ', and has no connection timeout' : '';
    return {
      text: `Client "${client}" could not connect to ${address}${end}${hang}`,
      identity: `${node} ${isFinal ? 'final' : hasOthers}${hang}`,
    };
  },
  reopen: (client, _, context) => {
    const { channel } = findClientWords(context.history, client);
    return isFollowedByFailure(context, client, 'reopen')
      ? {
          text: `Client "${client}" kept opening new ${channel}s, and the broker kept closing them`,
          identity: 'refused',
        }
      : { text: `Client "${client}" waited to open a new ${channel}` };
  },
  no_reopen: (client, _, { history }) => ({
    text: `Client "${client}" does not open another ${findClientWords(history, client).channel}`,
  }),
  no_resubscribe: (client) => ({
    text: `Consumer "${client}" did not resubscribe`,
    hazard: 'HAZ-57',
    rule: 'CLI-7',
  }),
  missing_queue: (client, queue) => ({
    text: `Consumer "${client}" went on without queue "${queue}", and only looked for it once a minute`,
    identity: queue,
    rule: 'CLI-11',
  }),
  abandoned: (client) => ({
    text: `The client library of "${client}" timed out, and stays connected without consuming`,
    rule: 'CLI-5',
  }),
  lost_confirm: (client) => ({
    text: `The client library of "${client}" kept waiting for a confirm on the lost connection, until its own timeout`,
    rule: 'CLI-29',
  }),
  stopped: (client) => ({ text: `Client "${client}" never starts again`, isDetail: true }),
  frozen: (client) => ({
    text: `Client "${client}" stopped responding without closing its connection`,
    hazard: 'HAZ-56',
    rule: 'BRK-48',
  }),
  prefetch: (client, _, { cited, record }) => ({
    text:
      cited('ack') === undefined
        ? describeFullPrefetch(client, record)
        : `Consumer "${client}" has reached its prefetch limit and is not acknowledging anything`,
    identity: cited('ack') ?? '',
    rule: 'BRK-28',
    isOrigin: true,
  }),
  process_restart: (client, _, context) => ({
    text: `Client "${client}" stayed down ${context.record.untilUs === Infinity ? 'until the run ended' : `for ${formatDelay(context)} before it was started again`}`,
    identity: context.record.untilUs === Infinity ? 'lasting' : formatDelay(context),
  }),
  retry: (client) => ({
    text: `Consumer "${client}" held failed messages while it waited to retry them`,
    isOrigin: true,
  }),
  batch: (client) => ({
    text: `Consumer "${client}" waited for a batch that cannot fill, because its prefetch is smaller than the batch`,
    isOrigin: true,
  }),
  blocked: (client, node) => ({
    text: `${node} blocked the connection of "${client}"`,
    identity: node,
    isDetail: true,
  }),
  silence: (client, peer, context) => {
    const { cited, history, record } = context;
    const heartbeat = cited('heartbeat') ?? cited('keepalive');
    if (heartbeat === undefined)
      return {
        text: `${client} waited for ${peer}, which did not respond`,
        identity: peer,
        hazard: 'HAZ-45',
        rule: 'NET-8',
      };
    const text = `Client "${client}" got no response from ${peer}`;
    if (cited('keepalive') !== undefined) return { text, identity: peer, rule: 'MJ-1' };
    const isDown = history.behind(record.number, 'outage') !== null;
    return {
      text,
      identity: peer,
      ...(isDown ? { rule: 'CLI-3' } : { hazard: 'HAZ-45', rule: 'NET-8' }),
    };
  },
  transfer: (queue, node) => ({
    text: `Queue "${queue}" was unavailable while its leader waited for ${node} to take over`,
    identity: node,
    rule: 'QQ-53',
  }),
  snapshot: (queue, node) => ({
    text: `The replica of queue "${queue}" on ${node} ignored the new leader's snapshot, so consumers on ${node} received nothing`,
    identity: node,
    rule: 'QQ-61',
  }),
  deletion: (queue, node) => ({
    text: `Queue "${queue}" was unavailable while its deletion waited for ${node}, which did not respond`,
    identity: node,
    rule: 'QQ-60',
  }),
  slow_link: (from, to) => ({ text: `Traffic from ${from} to ${to} was held up`, identity: to }),
  restart: (link) => ({
    text: `${capitalise(nameLink(link))} waited to reconnect`,
    rule: 'BRK-53',
  }),
  no_restart: (link) => ({ text: `${capitalise(nameLink(link))} is never restarted`, rule: 'BRK-53' }),
};
