/** Whether clients can fail over: which addresses they have, and whether they reconnect. */
import path from 'node:path';
import type { DataMap } from '../../../core/public/parsing.ts';
import { formatNounWithNames, quote } from '../../../core/public/wording.ts';
import type { Application, AppPublisher } from './application-facts.ts';
import {
  type ADDRESSES,
  type ClientService,
  type ClusterAnswers,
  type DecidingFact,
  toAnsweredFact,
  toGuessedFact,
} from './cluster-answers.ts';

export interface ClientFailover {
  /** Those of the client that has the fewest. */
  readonly addresses: DecidingFact<(typeof ADDRESSES)[number] | 'some'>;
  readonly reconnect: DecidingFact<boolean>;
  /** The services that show the addresses, those with the fewest first. Empty unless the addresses were read. */
  readonly services: readonly ClientService[];
  /** The clients whose library reconnects, while others may not. */
  readonly recovering: readonly string[];
}

export function findClientFailover(
  answers: ClusterAnswers,
  nodeCount: number,
  services: readonly ClientService[] = [],
  application?: Application | null,
): ClientFailover {
  const ranked = services.toSorted((a, b) => (a.nodes.length || nodeCount) - (b.nodes.length || nodeCount));
  const read = readAddresses(ranked, nodeCount);
  const isConfirmed = read.origin === 'read' && read.value === answers.addresses?.value;
  const addresses = answers.addresses && !isConfirmed ? toAnsweredFact(answers.addresses) : read;
  const clients = [...(application?.publishers ?? []), ...(application?.consumers ?? [])];
  const ofCode = readReconnect(clients, application?.unread ?? []);
  return {
    addresses,
    reconnect: answers.reconnect ? toAnsweredFact(answers.reconnect) : ofCode,
    services: addresses.origin === 'read' ? ranked : [],
    recovering:
      ofCode.origin === 'read' ? [] : clients.flatMap(({ name, reconnects }) => (reconnects ? name : [])),
  };
}

function readAddresses(services: readonly ClientService[], nodeCount: number): ClientFailover['addresses'] {
  if (services[0] === undefined) return toGuessedFact('all', 'No address of a client was read.');
  const { nodes, usesProxy, location } = services[0];
  if (nodes.length === 1) return { value: 'one', origin: 'read', location };
  const unclear = services.find((each) => each.nodes.length === 0 && !each.usesProxy);
  if (unclear !== undefined)
    return toGuessedFact(
      'all',
      `Variable ${unclear.variable} of service ${quote(unclear.name)} leaves that open.`,
    );
  const share = nodes.length < nodeCount ? 'some' : 'all';
  return { value: usesProxy ? 'load_balancer' : share, origin: 'read', location };
}

function readReconnect(
  clients: readonly AppPublisher[],
  [unread]: Application['unread'],
): DecidingFact<boolean> {
  const manual = new Set(clients.flatMap(({ name, reconnects }) => (reconnects ? [] : name)));
  if (manual.size > 0)
    return toGuessedFact(
      true,
      `For ${formatNounWithNames('client', [...manual])}, the library leaves that to you.`,
    );
  if (unread !== undefined)
    return toGuessedFact(
      true,
      `Some client code was not read${unread.location ? ` (${unread.location.file})` : ''}.`,
    );
  if (clients[0] === undefined) return toGuessedFact(true, 'No client code was read.');
  return { value: true, origin: 'read', location: clients[0].location };
}

/** The keys in which a workload differs from one that reconnects to any node. `code` is null if none was read. */
export function toFailoverKeys(
  { addresses, reconnect, services, recovering }: ClientFailover,
  nodes: readonly string[],
  code: Pick<AppPublisher, 'name' | 'location'> | null,
): DataMap {
  const isBuiltFrom = ({ folder }: ClientService): boolean =>
    code !== null && folder !== null && !path.relative(folder, code.location.file).startsWith('..');
  const [nearest] = services.filter(isBuiltFrom).toSorted((a, b) => b.folder!.length - a.folder!.length);
  const positions = (nearest ?? services[0])?.nodes ?? (addresses.value === 'one' ? [0] : []);
  const via = positions.flatMap((nth) => nodes[nth] ?? []);
  return {
    ...(via.length > 0 && via.length < nodes.length && { via }),
    ...(!reconnect.value && !recovering.includes(code?.name ?? '') && { reconnect: 'never' }),
  };
}
