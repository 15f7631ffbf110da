/** Describes events of the cluster for readers: the name, the place, and the other fields as pairs. */
import type { EventRows } from '../../sim/output/report-data/format/run-report.ts';
import { SILENCES } from '../../sim/output/words/silences.ts';

/** Fields with numbers of records and faults. They link records of the journal, and mean nothing to a reader. */
const NUMBERS: readonly string[] = ['because', 'fault'];

/** Fields that name a place: a node, a proxy or a client. */
const PLACES: readonly string[] = ['node', 'on', 'proxy', 'workload', 'client'];

export interface EventWords {
  readonly timeUs: number;
  readonly record: string;
  /** The place of the event; empty if it has none. */
  readonly place: string;
  readonly queue: string;
  readonly details: readonly (readonly [string, string])[];
}

export function readEvent({ kinds, names, rows }: EventRows, index: number): EventWords {
  const [timeUs = 0, kind = 0, ...values] = rows[index] ?? [];
  const { record = '', fields = [] } = kinds[kind] ?? {};
  const pairs = fields.map(({ name, type }, nth): readonly [string, string] => {
    const value = values[nth] ?? 0;
    if (type === 'name') return [name, names[value] ?? ''];
    if (type === 'flag') return [name, value === 0 ? 'no' : 'yes'];
    return [name, type === 'us' ? `${value / 1_000_000} s` : String(value)];
  });
  const of = (name: string): string => pairs.find(([field]) => field === name)?.[1] ?? '';
  const place = PLACES.find((name) => of(name) !== '') ?? '';
  return {
    timeUs,
    record,
    place: of(place),
    queue: of('queue'),
    details: pairs.filter(
      ([name, value]) =>
        name !== place &&
        name !== 'queue' &&
        value !== '' &&
        (!NUMBERS.includes(name) || !/^\d+$/.test(value)),
    ),
  };
}

type FieldLookup = (name: string) => string;

/** Sentences for the events that readers meet most. The place of the event is shown beside them. */
const SENTENCES: Readonly<Record<string, (field: FieldLookup, queue: string) => string>> = {
  fault_began: (field) => `fault begins: ${field('label')}`,
  fault_ended: (field) => field('label') || 'the step is complete',
  phase: (field) => `the ${field('phase')} phase begins`,
  nodedown: (field) => `loses its connection to ${field('peer')}${formatInBrackets(field('reason'))}`,
  nodeup: (field) => `connects to ${field('peer')}`,
  rabbit_down: (field) => `marks ${field('peer')} as down`,
  rabbit_up: (field) => `marks ${field('peer')} as running`,
  outage_began: (field) => `goes offline${formatInBrackets(field('kind'))}`,
  node_state: (field) => `is now ${field('state')}${formatInBrackets(field('why'))}`,
  node_killed: () => 'is killed',
  node_started: () => 'has started',
  node_stopped: () => 'has stopped',
  node_paused: () => 'pauses',
  node_resumed: () => 'resumes',
  partition_detected: (field) => `detects a network partition from ${field('peer')}`,
  autoheal_winner: (field) =>
    `autoheal picks ${field('winner')} as the winner, and restarts ${field('losers')}`,
  metadata_leader: () => 'becomes the leader of the metadata store',
  queue_declared: (field, queue) => `declares the ${field('type')} queue ${queue}`,
  queue_promoted: (_, queue) => `becomes the leader of ${queue}`,
  queue_down: (field, queue) => `queue ${queue} becomes unavailable${formatInBrackets(field('why'))}`,
  queue_up: (_, queue) => `queue ${queue} becomes available`,
  queue_deleted: (field, queue) => `deletes queue ${queue}${formatInBrackets(field('why'))}`,
  queue_recovered: (field, queue) => `recovers queue ${queue} from disk (messages: ${field('messages')})`,
  // In a split-brain, the node itself goes on leading.
  leader_lost: (_, queue) => `is no longer the leader of ${queue}, as a mirror sees it`,
  replica_ended: (_, queue) => `its replica of ${queue} stops`,
  content_erased: (_, queue) => `erases its messages of ${queue}`,
  mirror_added: (_, queue) => `starts a mirror of ${queue}`,
  mirror_removed: (field, queue) => `its mirror of ${queue} is removed${formatInBrackets(field('why'))}`,
  mirror_synchronised: (_, queue) => `its mirror of ${queue} is synchronised`,
  follower_online: (field, queue) => `follows ${field('leader')}, the leader of ${queue}`,
  connection_opened: (field) => `accepts a connection from "${field('workload')}"`,
  connection_lost: (field) =>
    `"${field('client') || field('workload')}" loses its connection: ${field('text')}`,
  connection_blocked: (field) => `blocks "${field('workload')}"`,
  connection_unblocked: (field) => `unblocks "${field('workload')}"`,
  client_given_up: (field) =>
    Object.hasOwn(SILENCES, field('rule'))
      ? `closes a client's connection after ${SILENCES[field('rule')]}`
      : 'finds that a consumer has exceeded the consumer timeout',
  channel_closed: (field) => `closes a channel of "${field('workload')}": ${field('text')}`,
  consumer_cancelled: (_, queue) => `its subscription to ${queue} is cancelled`,
  client_exited: (field) => `exits: ${field('reason')}`,
  consumer_started: (field, queue) => `"${field('workload')}" starts consuming from ${queue}`,
  consumer_lost: (_, queue) => `queue ${queue} loses a consumer`,
  alarm_set: (field) => `raises a ${field('resource')} alarm`,
  alarm_cleared: (field) => `clears its ${field('resource')} alarm`,
};

/** Reasons whose code would not explain itself. */
const REASONS: Readonly<Record<string, string>> = { vm_died: 'its node went down' };

function formatInBrackets(code: string): string {
  return code === '' ? '' : ` (${Object.hasOwn(REASONS, code) ? REASONS[code] : code.replaceAll('_', ' ')})`;
}

/** An event in words. Rare events are shown with their name and their fields. */
export function describeEvent({ record, queue, details }: EventWords): string {
  if (Object.hasOwn(SENTENCES, record))
    return SENTENCES[record]!((name) => details.find(([field]) => field === name)?.[1] ?? '', `"${queue}"`);
  const fields = details.map(([name, value]) => `${name}: ${value}`).join(', ');
  return `${record.replaceAll('_', ' ')}${fields === '' ? '' : ` (${fields})`}`;
}

/** The first row at or after a moment. If there is none, the number of rows. */
export function findFirstRow({ rows }: EventRows, us: number): number {
  let from = 0;
  let to = rows.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((rows[middle]?.[0] ?? 0) < us) from = middle + 1;
    else to = middle;
  }
  return from;
}
