/** Says what was still changing when a run ended, because a longer run may then come out differently. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { PendingChange, UnsettledEnd } from '../../world/records/pending-change.ts';
import { nameHost } from '../clauses/client-words.ts';
import { chooseVerb, formatMoment, formatNounWithNames, listFew } from '../../text/phrases.ts';

/** More would bury the answer. `unsettled` in the JSON result has all. */
const KINDS_MAX = 2;

const was = (names: readonly string[]): string => chooseVerb(names, 'was', 'were');

const CLAUSES: Readonly<Record<PendingChange['kind'], (names: readonly string[]) => string>> = {
  start: (names) => `${formatNounWithNames('client', names)} had not started`,
  publishing: (names) => `${formatNounWithNames('client', names)} ${was(names)} still publishing`,
  boot: (names) => `${listFew(names, 'nodes')} ${was(names)} still booting`,
  pause: (names) => `${listFew(names, 'nodes')} ${was(names)} still paused`,
  autoheal: () => 'autoheal was still in progress',
  rollout: (pods) => `the rolling update was still replacing ${listFew(pods, 'pods')}`,
  silence: (hosts) =>
    `${listFew(hosts.map(nameHost), 'hosts')} ${was(hosts)} still waiting on a silent connection`,
  reconnect: (names) => `${formatNounWithNames('client', names)} ${was(names)} still reconnecting`,
  synchronisation: (names) => `${formatNounWithNames('queue', names)} ${was(names)} still synchronising`,
  backlog: (names) => `the backlog of ${formatNounWithNames('queue', names)} had not settled`,
  client_backlog: (names) => `${formatNounWithNames('client', names)} still had messages in flight`,
  timeout: (names) =>
    `messages in ${formatNounWithNames('queue', names)} had not reached their TTL or timeout`,
  delay: (nodes) => `delayed messages on ${listFew(nodes, 'nodes')} were not due yet`,
  cluster: () => 'nodes or queue leaders were still changing',
};

export function describeUnsettled(
  end: UnsettledEnd | null | undefined,
  durationUs: number,
): readonly string[] {
  if (!end) return [];
  const clauses = [...groupBy(end.pending, ({ kind }) => kind)]
    .slice(0, KINDS_MAX)
    .map(([kind, own]) => CLAUSES[kind](own.map(({ subject }) => subject)));

  return [
    `The run ended at ${formatMoment(durationUs / 1_000_000)}, when ${clauses.join(', and ')}.${suggestSettle(end)}`,
  ];
}

/** What outlasts the cap is mostly a loop or a deadlock. Only a timer is sure to end in a longer run. */
function suggestSettle({ ended_by: endedBy, pending }: UnsettledEnd): string {
  if (endedBy === 'settle') return ' Increase "settle", or remove it to run until it is quiet.';
  return pending.some(({ kind }) => kind === 'timeout' || kind === 'delay')
    ? ' To wait for that, add a "settle" time that covers it.'
    : '';
}
