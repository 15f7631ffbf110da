/** One clause for each kind of wait. */
import { nameLink } from '../words/names.ts';
import { capitalise, formatSeconds } from '../../text/phrases.ts';
import { findClientWords } from './client-words.ts';
import { PROTOCOL_WAIT_CLAUSES } from './protocol-clauses.ts';
import type { RecordReading } from '../../analysis/causes/evidence/records/record-traits.ts';
import { findPersistence } from '../../analysis/causes/evidence/records/of-waits.ts';

type WaitWording = (subject: string, on: string, context: RecordReading) => string;

function formatDelay({ record }: RecordReading): string {
  return formatSeconds((record.untilUs - record.timeUs) / 1_000_000);
}

function describeFullPrefetch(client: string, { variant }: RecordReading): string {
  return variant === undefined
    ? `The messages that consumer "${client}" left unacknowledged used up its prefetch`
    : `Consumer "${client}" left messages unacknowledged after failing to process them, which uses up its prefetch`;
}

export const WAIT_CLAUSES: Readonly<Record<string, WaitWording>> = {
  ...PROTOCOL_WAIT_CLAUSES,
  reconnect: (client, _, reading) => {
    if (reading.variant === 'refused')
      return `Client "${client}" kept reconnecting, and the broker kept closing its connection`;
    return reading.variant === 'delay_over'
      ? `Client "${client}" waited ${formatDelay(reading)} to reconnect`
      : `Client "${client}" waited to reconnect`;
  },
  no_reconnect: (client) => `Client "${client}" never reconnects`,
  server: (client, node, reading) => {
    const { hasOthers, isFinal, hangs } = findPersistence(node, reading);
    const address = /^\[([^,]+)\]$/.exec(reading.cited('via') ?? '')?.[1] ?? node;
    const rest = hasOthers ? '' : ', its only address';

    const end = isFinal ? ' and never tries again' : rest;
    const hang = hangs ? ', and has no connection timeout' : '';
    return `Client "${client}" could not connect to ${address}${end}${hang}`;
  },
  reopen: (client, _, context) => {
    const { channel } = findClientWords(context.history, client);
    return context.variant === 'refused'
      ? `Client "${client}" kept opening new ${channel}s, and the broker kept closing them`
      : `Client "${client}" waited to open a new ${channel}`;
  },
  no_reopen: (client, _, { history }) =>
    `Client "${client}" does not open another ${findClientWords(history, client).channel}`,
  no_resubscribe: (client) => `Consumer "${client}" did not resubscribe`,
  missing_queue: (client, queue) =>
    `Consumer "${client}" kept running without the missing queue "${queue}", and retried it only once a minute`,
  abandoned: (client) => `The client library of "${client}" timed out, and stays connected without consuming`,
  lost_confirm: (client) =>
    `The client library of "${client}" kept waiting for a confirm on the lost connection, until its own timeout`,
  stopped: (client) => `Client "${client}" is never restarted`,
  frozen: (client) => `Client "${client}" stopped responding without closing its connection`,
  prefetch: (client, _, reading) =>
    reading.cited('ack') === undefined
      ? describeFullPrefetch(client, reading)
      : `Consumer "${client}" has reached its prefetch limit and is not acknowledging anything`,
  process_restart: (client, _, context) =>
    `Client "${client}" stayed down ${context.record.untilUs === Infinity ? 'until the run ended' : `for ${formatDelay(context)} before it was started again`}`,
  retry: (client) => `Consumer "${client}" held failed messages while it waited to retry them`,
  batch: (client) =>
    `Consumer "${client}" waited for a batch that cannot fill, because its prefetch is smaller than the batch`,
  blocked: (client, node) => `${node} blocked the connection of "${client}"`,
  silence: (client, peer, { cited }) =>
    (cited('heartbeat') ?? cited('keepalive')) === undefined
      ? `${client} waited for ${peer}, which did not respond`
      : `Client "${client}" got no response from ${peer}`,
  transfer: (queue, node) =>
    `Queue "${queue}" was unavailable while its leader waited for ${node} to take over`,
  snapshot: (queue, node) =>
    `The replica of queue "${queue}" on ${node} ignored the new leader's snapshot, so consumers on ${node} received nothing`,
  deletion: (queue, node) =>
    `Queue "${queue}" was unavailable while its deletion waited for ${node}, which did not respond`,
  slow_link: (from, to) => `Traffic from ${from} to ${to} was held up`,
  restart: (link) => `${capitalise(nameLink(link))} waited to reconnect`,
  no_restart: (link) => `${capitalise(nameLink(link))} is never restarted`,
};
