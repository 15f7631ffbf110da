/** The routes of a real cluster. The management API and a definitions export spell its rows alike. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { ExchangeGraph } from '../../../scenario/queries/binding-graph.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import { readTable, readText, readVhost } from './snapshot.ts';

/** `listPolicies` gives the policies that may apply to an exchange. */
export function buildExchangeGraph(
  { exchanges, bindings, queues }: Readonly<Record<'exchanges' | 'bindings' | 'queues', readonly DataMap[]>>,
  listPolicies: (exchange: DataMap) => readonly DataMap[],
): ExchangeGraph {
  const readName = (row: DataMap): string => toResourceName(readVhost(row), readText(row, 'name') ?? '');
  return new ExchangeGraph(
    exchanges.map((row) => ({
      name: readName(row),
      type: readText(row, 'type') ?? 'direct',
      alternates: [row['arguments'], ...listPolicies(row).map(({ definition }) => definition)]
        .flatMap((table) => readText(table, 'alternate-exchange') ?? [])
        .map((name) => toResourceName(readVhost(row), name)),
    })),
    bindings.map((row) => ({
      vhost: readVhost(row),
      source: readText(row, 'source') ?? '',
      destination: readText(row, 'destination') ?? '',
      destinationType: row['destination_type'] === 'exchange' ? 'exchange' : 'queue',
      routingKey: readText(row, 'routing_key') ?? '',
      arguments: readTable(row, 'arguments'),
    })),
    new Set(queues.map(readName)),
  );
}
