/** Where a workload is written, and the checks of the names that it uses. */
import type { Path } from '../text/document.ts';
import type { WorkloadIdentity } from '../workload-model.ts';
import { DEFAULT_VHOST } from '../../world/records/resource-name.ts';
import { CLIENT_NUMBER, numberClient } from '../workload-clients.ts';
import type { Checker } from '../checks/checker.ts';
import type { KnownQueues } from './known-queues.ts';
import type { NameKind } from '../checks/names.ts';

export interface WorkloadPlace {
  /** Place of the map that describes the clients (`publish`, `consume` and so on). */
  readonly at: Checker;
  readonly identity: WorkloadIdentity;
  /** Node to which clients without `via` connect. */
  readonly firstNode: string;
  readonly queues: KnownQueues;
  /** True if a step takes the workload's dependency down. */
  readonly hasOutage: boolean;
}

/** Checks a name. A name with a client's number is checked for each client, until the first problem. */
function forEachClient(
  { at, identity }: WorkloadPlace,
  name: string,
  check: (own: (text: string) => string) => void,
): void {
  const { problems } = at.file;
  const before = problems.length;
  const count = identity.numbered === true && name.includes(CLIENT_NUMBER) ? identity.count : 1;
  for (let number = 1; number <= count && problems.length === before; number += 1)
    check((text) => (identity.numbered === true ? numberClient(text, number) : text));
}

export function known(place: WorkloadPlace, key: Path, name: string, ...kinds: readonly NameKind[]): void {
  forEachClient(place, name, (own) => place.at.in(...key).known(own(name), ...kinds));
}

export function knownIn(
  place: WorkloadPlace,
  vhost: string = DEFAULT_VHOST,
  key: Path,
  name: string,
  kind: 'queue' | 'exchange',
): void {
  forEachClient(place, vhost + name, (own) => place.at.in(...key).knownIn(own(vhost), own(name), kind));
}
