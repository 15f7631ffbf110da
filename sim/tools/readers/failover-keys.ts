/** What is known about the failover of clients, and the keys that this gives each workload. */
import path from 'node:path';
import type { DataMap } from '../../scenario/text/document.ts';
import type { AppPublisher } from './application-facts.ts';
import type { ADDRESSES, ClientService, DecidingFact } from './cluster-answers.ts';

export interface ClientFailover {
  /** Those of the client that has the fewest. */
  readonly addresses: DecidingFact<(typeof ADDRESSES)[number] | 'some'>;
  readonly reconnect: DecidingFact<boolean>;
  /** The services that show the addresses, those with the fewest first. Empty unless the addresses were read. */
  readonly services: readonly ClientService[];
  /** True if some client code belongs to none of them, and so is taken to know every node. */
  readonly hasOtherClients: boolean;
  /** The clients whose library reconnects, while others may not. */
  readonly recovering: readonly string[];
}

export function hasCode({ codePath }: ClientService, file: string): boolean {
  return codePath !== null && !path.relative(codePath, file).startsWith('..');
}

/** The nearest service that is built from the file, or else one with a ready image that is named after its folder. */
export function findService(services: readonly ClientService[], file: string): ClientService | undefined {
  const [nearest] = services
    .filter((each) => hasCode(each, file))
    .toSorted((a, b) => b.codePath!.length - a.codePath!.length);
  return (
    nearest ??
    services.find(
      ({ name, codePath, location }) =>
        codePath === null && path.relative(path.dirname(location.file), file).split(path.sep).includes(name),
    )
  );
}

/** The keys in which a workload differs from one that reconnects to any node. `code` is null if none was read. */
export function toFailoverKeys(
  { addresses, reconnect, services, recovering }: ClientFailover,
  nodes: readonly string[],
  code: Pick<AppPublisher, 'name' | 'location'> | null,
): DataMap {
  const service = code === null ? services[0] : findService(services, code.location.file);
  const positions =
    addresses.origin === 'answered' && addresses.value === 'one' ? [0] : (service?.nodes ?? []);
  const via = positions.flatMap((nth) => nodes[nth] ?? []);
  return {
    ...(via.length > 0 && via.length < nodes.length && { via }),
    ...(!reconnect.value && !recovering.includes(code?.name ?? '') && { reconnect: 'never' }),
  };
}
