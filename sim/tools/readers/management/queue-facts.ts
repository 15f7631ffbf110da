/** Reads one queue of a snapshot. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { resolveSettings } from '../../../scenario/predictions/effective-settings.ts';
import type { ExchangeGraph } from '../../../scenario/queries/binding-graph.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { QueueFacts, QueueRates } from './facts.ts';
import type { ShortName } from './node-facts.ts';
import {
  computeAverageRate,
  readNumber,
  readRate,
  readTable,
  readText,
  readTexts,
  readVhost,
} from './snapshot.ts';
import { keepsDiscarding, keepsLosingInflow } from './trends.ts';

export interface QueueContext {
  readonly shortName: ShortName;
  readonly hasRates: boolean;
  /** Null if the exchanges or the bindings are unknown. */
  readonly graph: ExchangeGraph | null;
}

export function readQueueFacts(row: DataMap, { shortName, hasRates, graph }: QueueContext): QueueFacts {
  const vhost = readVhost(row);
  const args = readTable(row, 'arguments');
  const type = parseQueueType(readText(row, 'type') ?? readText(args, 'x-queue-type') ?? 'classic');
  const durable = row['durable'] !== false;
  const nodesAt = (key: string): readonly string[] => readTexts(row, key).map(shortName);
  const fullLeader = readText(row, 'leader') || readText(row, 'node');
  const leader = fullLeader?.includes('@') === true ? shortName(fullLeader) : null;
  const mirrors = nodesAt('slave_nodes').toSorted();
  const members = nodesAt('members').toSorted();
  const backlog = readNumber(row, 'messages');
  const bytes = readNumber(row, 'message_bytes');
  const persistent = readNumber(row, 'messages_persistent');
  const holdsMessages = backlog !== null && backlog > 0;
  const settings = resolveSettings(type, args, readTable(row, 'effective_policy_definition'));
  const deadLetterExchange = readText(settings, 'dead-letter-exchange');
  return {
    vhost,
    name: readText(row, 'name') ?? '',
    type,
    durable,
    autoDelete: row['auto_delete'] === true,
    exclusive: row['exclusive'] === true,
    state: readText(row, 'state'),
    leader,
    replicas: [...new Set([...(leader === null ? [] : [leader]), ...members, ...mirrors])],
    offline: Array.isArray(row['online']) ? members.filter((node) => !nodesAt('online').includes(node)) : [],
    unsynchronised: mirrors.filter((node) => !nodesAt('synchronised_slave_nodes').includes(node)),
    policy: readText(row, 'policy') || null,
    arguments: args,
    settings,
    backlog,
    unacknowledged: readNumber(row, 'messages_unacknowledged') ?? 0,
    bodyBytes: holdsMessages && bytes !== null && bytes > 0 ? Math.round(bytes / backlog) : null,
    // Quorum queues report every message as persistent, and non-durable queues none.
    transientShare:
      type === 'classic' && durable && holdsMessages && persistent !== null
        ? Math.max(0, 1 - persistent / backlog)
        : null,
    consumers: readNumber(row, 'consumers'),
    rates: hasRates && backlog !== null ? readRates(row) : null,
    totals: readTotals(row),
    isLosingInflow: keepsLosingInflow(row),
    deadLettering:
      deadLetterExchange === null || graph === null
        ? null
        : {
            exchange: deadLetterExchange,
            missing: graph.findMissingRoute({
              exchange: toResourceName(vhost, deadLetterExchange),
              key: readText(settings, 'dead-letter-routing-key'),
              headers: null,
            }),
          },
  };
}

function parseQueueType(reported: string): QueueFacts['type'] {
  // Some versions report the name of the Erlang module, such as `rabbit_quorum_queue`.
  const name = reported.replace(/^rabbit_(\w+)_queue$/, '$1');
  return name === 'classic' || name === 'quorum' || name === 'stream' ? name : 'other';
}

function readTotals(row: DataMap): QueueFacts['totals'] {
  const total = (counter: string): number => readNumber(readTable(row, 'message_stats'), counter) ?? 0;
  const [delivered, redelivered] = [total('deliver') + total('get'), total('redeliver')];
  const open = readNumber(row, 'messages_unacknowledged') ?? 0;
  const discarded = keepsDiscarding(row) ? Math.max(0, delivered - total('ack') - redelivered - open) : 0;
  return delivered === 0 ? null : { delivered, redelivered, discarded };
}

function readRates(row: DataMap): QueueRates {
  return {
    publish: readRate(row, 'publish'),
    deliver: readRate(row, 'deliver_get'),
    settle: readRate(row, 'ack', 'deliver_no_ack', 'get_no_ack'),
    redeliver: readRate(row, 'redeliver'),
    poll: readRate(row, 'get', 'get_no_ack', 'get_empty'),
    growth: computeAverageRate(row['messages_details']),
  };
}
