/** The exchanges, queues and clients that the rules leave out, so that their silence is not taken for an all-clear. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { formatDisplayName, toResourceName } from '../../../world/records/resource-name.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import type { ClientGroup, ClusterFacts } from '../../readers/management/facts.ts';
import type { Unchecked } from '../rule.ts';
import type { Cluster } from './cluster.ts';
import { isTemporaryName } from './scenario-data.ts';

interface UnjudgedSubject {
  readonly name: string;
  readonly location?: FindingLocation | null;
}

function describe(
  noun: string,
  items: readonly UnjudgedSubject[],
  toClause: (who: string) => string,
): readonly Unchecked[] {
  if (items[0] === undefined) return [];
  const who = formatNounWithNames(noun, [...new Set(items.map(({ name }) => name))]);
  return [{ kind: 'exempt', message: `Not judged: ${toClause(who)}.`, location: items[0].location ?? null }];
}

const isSingleClientsGuess = (who: string): string => `${who}, whose name suggests a single client's queue`;

export function listUnjudged({ runtime, definitions, queues }: Cluster): readonly Unchecked[] {
  if (runtime === null)
    return describe(
      'queue',
      definitions.queues.filter(
        ({ name, durable, autoDelete }) => durable && !autoDelete && isTemporaryName(name),
      ),
      isSingleClientsGuess,
    );
  const judged = new Set(queues.map(({ vhost, name }) => toResourceName(vhost, name)));
  return [...listUnjudgedQueues(runtime, judged), ...listUnjudgedClients(runtime, judged)];
}

/** The flags `exclusive` and `auto-delete` prove that a queue ends with its client. A name does not. */
function listUnjudgedQueues({ queues }: ClusterFacts, judged: ReadonlySet<string>): readonly Unchecked[] {
  const left = queues.filter(
    ({ vhost, name, exclusive, autoDelete }) =>
      !exclusive && !(autoDelete && isTemporaryName(name)) && !judged.has(toResourceName(vhost, name)),
  );
  const select = (isByName: boolean): readonly UnjudgedSubject[] =>
    left
      .filter(({ name }) => isTemporaryName(name) === isByName)
      .map(({ vhost, name }) => ({ name: formatDisplayName(vhost, name) }));
  return [
    ...describe('queue', select(true), isSingleClientsGuess),
    ...describe('queue', select(false), (who) => `the settings of ${who}, whose type or nodes are unknown`),
  ];
}

/** Only clients whose settings would otherwise be a finding. */
function listUnjudgedClients(
  { clients, queues }: ClusterFacts,
  judged: ReadonlySet<string>,
): readonly Unchecked[] {
  const temporary = new Set(
    queues.flatMap(({ vhost, name, exclusive, autoDelete }) =>
      exclusive || autoDelete ? toResourceName(vhost, name) : [],
    ),
  );
  const isUnsafeRpc = ({ role, publishing }: ClientGroup): boolean =>
    (role === 'rpc_client' || role === 'rpc_server') &&
    publishing !== null &&
    (!(publishing.confirms || publishing.transactional) || publishing.persistent === false);
  const isUnsafeConsumer = ({ vhost, consuming }: ClientGroup): boolean => {
    if (consuming === null) return false;
    const { ack, polls, prefetch, globalPrefetch, queuesAreFact } = consuming;
    if (ack !== 'auto' && (polls || prefetch || globalPrefetch)) return false;
    const own = consuming.queues.map((name) => toResourceName(vhost, name));
    return !queuesAreFact || (!own.some((key) => judged.has(key)) && own.some((key) => !temporary.has(key)));
  };
  return [
    ...describe(
      'publisher',
      clients.filter(isUnsafeRpc),
      (who) =>
        `the confirms and delivery mode of ${who}, because the traffic looks like RPC, whose caller notices a lost message`,
    ),
    ...describe(
      'consumer',
      clients.filter(isUnsafeConsumer),
      (who) => `the acknowledgements and prefetch of ${who}, whose queues are unknown or were not judged`,
    ),
  ];
}
