/** Where each of the four facts that decide most verdicts comes from. `audit` and `init` ask about the guessed ones. */
import { formatNounWithNames } from '../../text/phrases.ts';
import { findClientFailover } from '../readers/client-failover.ts';
import type { ClientFailover } from '../readers/failover-keys.ts';
import { type DecidingFact, toAnsweredFact, toGuessedFact } from '../readers/cluster-answers.ts';
import { findNodeDoubt } from '../readers/project/node-count.ts';
import { locate } from '../readers/value-origin.ts';
import { type Cluster, type ClusterQueue, knows } from './cluster/cluster.ts';
import { isLoneClassicQueue } from './cluster/from-files.ts';
import { listNames } from './rule.ts';
import { citeLine } from '../readers/cluster/guess.ts';

export interface DecidingFacts extends Pick<ClientFailover, 'addresses' | 'reconnect'> {
  readonly nodes: DecidingFact<number>;
  /** The types that are known to be in use. */
  readonly queues: DecidingFact<readonly string[]> & {
    /** Present if only mirroring is in doubt: a value of `queues` that settles it and keeps the earlier answers. */
    readonly mirrored?: string;
  };
}

/** Undefined for a scenario, which states them all, and where no answer would allow a simulation. */
export function findDecidingFacts(cluster: Cluster): DecidingFacts | undefined {
  if (cluster.answers === undefined) return undefined;
  const nodes = findNodeCount(cluster);
  const { addresses, reconnect } = findFailover(cluster);
  const isAlone = nodes.origin !== 'guessed' && nodes.value === 1;
  return {
    nodes,
    queues: findQueueTypes(cluster),
    addresses: isAlone ? { ...nodes, value: 'one' } : addresses,
    reconnect,
  };
}

export function findFailover({
  answers = {},
  nodes,
  deployment,
  runtime,
  application,
}: Cluster): ClientFailover {
  return findClientFailover(answers, nodes.length, runtime ? null : deployment, application);
}

function findNodeCount({ answers, nodes, deployment, runtime, origins }: Cluster): DecidingFacts['nodes'] {
  if (answers?.nodes?.value === nodes.length) return toAnsweredFact(answers.nodes);
  const doubt = runtime === null && deployment !== null ? findNodeDoubt(deployment) : null;
  return doubt === null
    ? { value: nodes.length, origin: 'read', location: locate(origins.nodes) }
    : toGuessedFact(nodes.length, doubt);
}

/** Only a classic queue can be transient. */
export function hasGuessedType({ guessed, durable, autoDelete }: ClusterQueue): boolean {
  return guessed?.includes('type') === true && durable && !autoDelete;
}

function nameType({ type, replicas }: ClusterQueue): string {
  return type === 'classic' && replicas.length > 1 ? 'mirrored' : type;
}

function findQueueTypes(cluster: Cluster): DecidingFacts['queues'] {
  const { queues, answers, origins, runtime, isClustered, version } = cluster;
  const value = [...new Set(queues.filter((queue) => !hasGuessedType(queue)).map(nameType))];
  const doubt = runtime === null ? findQueueDoubt(cluster) : null;
  if (doubt !== null) return toGuessedFact(value, doubt);
  const mayBeMirrored = runtime === null && isClustered && version.mirrorsQueues && value.includes('classic');
  if (mayBeMirrored && !knows(cluster, 'policies'))
    return {
      ...toGuessedFact(value, 'A policy that was not read may mirror the classic queues.'),
      mirrored: formatMirroredAnswer(cluster),
    };
  const [answer] = answers?.queues?.values() ?? [];
  return answer
    ? toAnsweredFact({ ...answer, value })
    : { value, origin: 'read', location: locate(origins.queues) };
}

function formatMirroredAnswer({ queues, answers }: Cluster): string {
  if (answers?.queues === undefined) return 'mirrored';
  const types = new Map([...answers.queues].map(([name, { value }]) => [name, value]));
  for (const { name } of queues.filter(isLoneClassicQueue))
    if (types.get(name) !== 'classic') types.set(name, 'mirrored');
  return `{ ${[...types].map(([name, type]) => `${JSON.stringify(name)}: ${type}`).join(', ')} }`;
}

function findQueueDoubt(cluster: Cluster): string | null {
  const { queues, application, answers, deployment } = cluster;
  const mention = application?.quorumMentions?.[0]?.location.file;
  const hint = mention === undefined ? '' : `, but ${mention} mentions quorum queues`;
  if (!knows(cluster, 'queues')) return `No declaration of a lasting queue was read${hint}.`;
  const untyped = listNames(queues.filter(hasGuessedType));
  if (untyped.length > 0) return `The type of ${formatNounWithNames('queue', untyped)} was not read${hint}.`;
  const unread = application?.unread[0]?.location?.file;
  if (unread !== undefined && answers?.queues === undefined && deployment?.declared.queues.length === 0)
    return `Code that was not read may declare more queues (${unread}).`;
  return null;
}

/** The answers that overrule the sources, each as a sentence. */
export function listOverrulingAnswers(cluster: Cluster): readonly string[] {
  const read = findFailover({ ...cluster, answers: {} });
  return (['addresses', 'reconnect'] as const).flatMap((fact) => {
    const { value, location } = read[fact];
    const answer = cluster.answers?.[fact]?.value ?? value;
    return location === null || answer === value
      ? []
      : `The answer "${fact}: ${answer}" is used, although ${citeLine(location)} suggests "${value}".`;
  });
}

/** The answers that the sources overrule, each as a sentence. */
export function listOverruledAnswers({ answers, nodes, queues }: Cluster): readonly string[] {
  const count = answers?.nodes?.value ?? nodes.length;
  const types = [...(answers?.queues ?? [])].flatMap(([name, { value }]) => {
    const meant = queues.filter((queue) => name === '*' || queue.name === name);
    const holds =
      meant.length === 0 || meant.some(({ type }) => type === (value === 'mirrored' ? 'classic' : value));
    return holds ? [] : [[`${name === '*' ? 'queues' : name}: ${value}`, meant[0]!.type]];
  });
  return [...(count === nodes.length ? [] : [[`nodes: ${count}`, nodes.length]]), ...types].map(
    ([answer, read]) => `The answer "${answer}" was not used, because the sources say ${read}.`,
  );
}
