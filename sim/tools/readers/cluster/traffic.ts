/** Makes a plausible load. Real rates, sizes and prefetches are in no export, so users have to fill them in. */
import { toMap } from '../../../scenario/text/document.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { ClientUsers } from './client-users.ts';
import {
  type DefinitionLists,
  type DefinitionFields,
  toRowKey,
  readTextField,
  readVhost,
} from './definitions.ts';
import type { PublishAddress } from './definition-routes.ts';
import type { QueueUse } from './queue-uses.ts';
import { DraftRow } from './row.ts';
import { assignClients, ASSUMED_PREFETCH, type CodeClient, type CodeClients } from './code-clients.ts';
import { findShovelledQueues } from './shovel-queues.ts';
import { citeLine } from './guess.ts';

/** Messages per second: of all publishers together, and at most of one publisher. */
const rateOfAll = 200;
const rateOfOneMax = 2;
const nameCharacters = 240;
/** Even the slowest publisher gets through this many routing keys in a run. */
const KEYS_OF_ONE_MAX = 5;

/** A message for a binding that the publishers of the queues do not use. */
export interface FurtherMessage extends PublishAddress {
  readonly vhost: string;
}

export interface GeneratedTraffic {
  readonly invented: ReturnType<ClientUsers['invented']>;
  readonly clients: ReadonlyMap<string, number>;
  readonly publishers: readonly DraftRow[];
  readonly consumers: readonly DraftRow[];
  readonly origins: readonly ClientOrigin[];
}

/** Where a generated client comes from. */
export interface ClientOrigin {
  readonly role: 'publisher' | 'consumer';
  readonly queue: string;
  /** Null for an invented client. */
  readonly code: CodeClient | null;
  readonly row: DraftRow;
}

interface TrafficOptions {
  /** The total of all publishers in messages per second; without it, the rate is a guess. */
  readonly rate?: number | undefined;
  /** Without them, every queue has one publisher, and the clients take the nodes in turn. */
  readonly clientNodes?: ClientNodes | undefined;
  readonly codeClients?: CodeClients | undefined;
  readonly furtherMessages?: readonly FurtherMessage[] | undefined;
  /** The keys of a client that does not reconnect to any node. */
  readonly limitFailover?: ((code: CodeClient | null) => DefinitionFields) | undefined;
}

/** Where the clients connect first. */
export interface ClientNodes {
  /** Every queue gets one publisher for each entry. */
  readonly publishers: readonly string[];
  /** Consumers take these in turn. */
  readonly consumers: readonly string[];
}

/** Makes the clients. `queueRows` and `uses` are in the order of the queues in the definitions. */
export function generateTraffic(
  definitions: DefinitionLists,
  queueRows: readonly DraftRow[],
  uses: readonly QueueUse[],
  nodes: readonly string[],
  stop: string,
  { rate: wantedRate, clientNodes, codeClients, limitFailover, furtherMessages = [] }: TrafficOptions,
): GeneratedTraffic {
  const names = new Set<string>();
  const nameClient = (queue: DefinitionFields, role: string): string => {
    const vhost = readVhost(queue) === '/' ? '' : `${readVhost(queue)}/`;
    const stem = `${vhost}${readTextField(queue, 'name')}`.slice(0, nameCharacters);
    let name = `${stem}-${role}`;
    for (let n = 2; names.has(name); n += 1) name = `${stem}-${role}-${n}`;
    names.add(name);
    return name;
  };
  const users = new ClientUsers(definitions);
  const shovelled = findShovelledQueues(definitions, nodes);
  const clients = new Map<string, number>();
  // Each client knows all nodes.
  const via = (index: number, firstNodes = nodes): string[] => {
    const begins = nodes.indexOf(firstNodes[index % firstNodes.length]!);
    return nodes.map((_, nth) => nodes[(begins + nth) % nodes.length]!);
  };
  const inVhost = (queue: DefinitionFields): DefinitionFields => {
    const vhost = readVhost(queue);
    clients.set(vhost, (clients.get(vhost) ?? 0) + 1);
    return vhost === '/' ? {} : { vhost };
  };
  const origins: ClientOrigin[] = [];
  const createRow = (
    role: ClientOrigin['role'],
    { queue, rows, code }: ClientDraft & Pick<ClientOrigin, 'code'>,
    keys: DefinitionFields,
  ): DraftRow => {
    const row = DraftRow.serving(rows, { name: nameClient(queue, role), ...keys });
    if (code !== null) row.remark(citeLine(code.location));
    else if (codeClients !== undefined) row.remark(`invented: no ${role} of this queue was recognised`);
    origins.push({ role, queue: readTextField(queue, 'name'), code, row });
    return row;
  };
  const publishings = [
    ...addCodeClients(planPublishers(definitions, queueRows, uses), codeClients?.publishers),
    ...planFurtherPublishers(furtherMessages, queueRows).map((draft) => ({ ...draft, code: null })),
  ].flatMap((one) => Array.from({ length: clientNodes?.publishers.length ?? 1 }, () => one));
  const share = Math.floor(((wantedRate ?? rateOfAll) / Math.max(1, publishings.length)) * 10) / 10;
  const rate = `${Math.max(0.1, wantedRate === undefined ? Math.min(rateOfOneMax, share) : share)}/s`;
  const publishers = publishings.map(({ queue, rows, code, publishing }, index) =>
    createRow(
      'publisher',
      { queue, rows, code },
      {
        publish: {
          ...inVhost(queue),
          ...users.publisher(readVhost(queue), publishing.exchange, [publishing.routing_key].flat()),
          ...publishing,
          via: via(index, clientNodes?.publishers),
          rate,
          start: '1s',
          stop,
          ...(code?.keys ?? { confirms: true, republish_unconfirmed: true }),
          ...limitFailover?.(code),
        },
      },
    ),
  );
  const consumed = definitions.queues
    .map((queue, index) => ({ queue, index, rows: [queueRows[index]!] }))
    .filter(
      ({ queue, index }) => uses[index]!.consumer !== 'none' && !shovelled.has(toRowKey(queue, 'name')),
    );
  const consumers = addCodeClients(consumed, codeClients?.consumers).map(({ queue, index, rows, code }) => {
    const { consumer } = uses[index]!;
    const declaration = buildDeclaration(queue);
    const declared = declaration.declare === undefined ? null : toMap(queue['arguments']);
    const consume = {
      ...inVhost(queue),
      ...users.consumer(readVhost(queue), readTextField(queue, 'name'), declared),
      queue: readTextField(queue, 'name'),
      via: via(index + 1, clientNodes?.consumers),
      ...(code?.keys ?? { prefetch: ASSUMED_PREFETCH }),
      ...limitFailover?.(code),
      ...(consumer === 'late' && { start: stop }),
      ...declaration,
    };
    return createRow('consumer', { queue, rows, code }, { consume });
  });
  return { publishers, consumers, invented: users.invented(), clients, origins };
}

/** One draft for each of the application's clients that fits, or else one for an invented client. */
function addCodeClients<Draft extends ClientDraft>(
  drafts: readonly Draft[],
  clients: readonly CodeClient[] = [],
): readonly (Draft & Pick<ClientOrigin, 'code'>)[] {
  const assigned = assignClients(
    clients,
    drafts.map(({ rows }) => rows.map(({ data }) => readTextField(data, 'name'))),
  );
  return drafts.flatMap((draft, nth) => {
    const own = assigned[nth]!;
    return (own.length === 0 ? [null] : own).map((code) => ({ ...draft, code }));
  });
}

/** Queues that are transient or auto-delete are declared by the application that needs them, again and again. */
function buildDeclaration(queue: DefinitionFields): { readonly declare?: DefinitionFields } {
  const { durable = true, auto_delete = false, arguments: table } = queue;
  if (durable === true && auto_delete === false) return {};
  return { declare: { durable, auto_delete, ...(table !== undefined && { arguments: table }) } };
}

interface ClientDraft {
  readonly queue: DefinitionFields;
  readonly rows: DraftRow[];
}

interface PublisherDraft extends ClientDraft {
  readonly publishing: Omit<PublishAddress, 'routing_key'> & {
    readonly routing_key: string | readonly string[];
  };
}

/** They serve no single queue, so each is named after its exchange. */
function planFurtherPublishers(
  messages: readonly FurtherMessage[],
  queueRows: readonly DraftRow[],
): readonly PublisherDraft[] {
  const rows = [...queueRows];
  const groups = groupBy(messages, ({ vhost, exchange, headers }) =>
    JSON.stringify([vhost, exchange, headers]),
  );
  return [...groups.values()].flatMap((alike) => {
    const { vhost, ...address } = alike[0]!;
    const keys = alike.map((message) => message.routing_key);
    return Array.from({ length: Math.ceil(keys.length / KEYS_OF_ONE_MAX) }, (_, nth) => ({
      queue: { vhost, name: address.exchange },
      rows,
      publishing: { ...address, routing_key: keys.slice(nth * KEYS_OF_ONE_MAX, (nth + 1) * KEYS_OF_ONE_MAX) },
    }));
  });
}

function planPublishers(
  { queues }: DefinitionLists,
  queueRows: readonly DraftRow[],
  uses: readonly QueueUse[],
): readonly PublisherDraft[] {
  const publishers = new Map<string, PublisherDraft>();
  queues.forEach((queue, index) => {
    const publishing = uses[index]!.address;
    if (publishing === null) return;
    const key = JSON.stringify([readVhost(queue), publishing]);
    getOrInsert(publishers, key, () => ({ queue, rows: [], publishing })).rows.push(queueRows[index]!);
  });
  return [...publishers.values()];
}
