/** What a finding about the replicas of queues owes to the guesses of the model. */
import { list, quote } from '../../../text/phrases.ts';
import { citeLine } from '../../readers/cluster/guess.ts';
import { type Cluster, type ClusterQueue, isInvented, knows } from '../cluster/cluster.ts';
import { setsKey } from '../cluster/definitions.ts';
import type { DetectedRisk, Unchecked } from '../rule.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';

export function addGuesses<const Found extends DetectedRisk>(
  cluster: Cluster,
  queues: readonly ClusterQueue[],
  risk: Found,
): Found {
  const guessed = assume(risk, [...new Set(queues.flatMap((queue) => listQueueAssumptions(cluster, queue)))]);
  const doubts = queues.map((queue) => findTypeDoubt(cluster, queue));
  return doubts[0] && !doubts.includes(null) ? { ...guessed, doubt: doubts[0] } : guessed;
}

export function describeDoubted({ kind, title, doubt, location }: DetectedRisk): Unchecked {
  const unknown = `Cannot tell the type of the queues, because ${doubt}`;
  const message = `${unknown}. If they are classic queues, ${kind} applies: ${title}.`;
  return { kind, title: unknown, message, location };
}

/** For a finding about a policy that only a README sets. */
export function addDocumentedPolicy<Found extends DetectedRisk>({ deployment }: Cluster, risk: Found): Found {
  const script = deployment?.appliedScript?.location;
  const isDocumented = script?.file.endsWith('.md') === true && script.file === risk.location?.file;
  return isDocumented && risk.assumes === undefined ? assume(risk, [describeCommand(script)]) : risk;
}

function describeCommand(location: FindingLocation): string {
  return `that set_policy (${citeLine(location)}) was run`;
}

function assume<Found extends DetectedRisk>(risk: Found, assumes: readonly string[]): Found {
  if (assumes.length === 0) return risk;
  // The first rule set reported nothing that rests on a guess.
  return { since: 2, ...risk, assumes, message: `${risk.message} This assumes ${list(assumes)}.` };
}

function listQueueAssumptions({ deployment }: Cluster, queue: ClusterQueue): readonly string[] {
  const { guessed = [], type, policy } = queue;
  const { appliedScript, lateJoin } = deployment ?? {};
  const scripted = appliedScript?.policies?.find(({ name }) => name === policy?.name);
  return [
    isInvented(queue)
      ? `that your queues are ${type} queues (no declaration was read)`
      : guessed.includes('type') && "the broker's default queue type (the declared one could not be read)",
    guessed.includes('lifetime') &&
      !guessed.includes('type') &&
      'that the queue is meant to outlast its clients',
    scripted && describeCommand(scripted.location),
    lateJoin &&
      guessed.includes('members') &&
      type !== 'classic' &&
      `that the definitions are imported before the other nodes join (${citeLine(lateJoin)}), and that nobody has added replicas since`,
  ].filter((clause) => typeof clause === 'string');
}

/** What suggests that a classic queue is mirrored after all, as a clause; null if nothing does. */
export function findMirroringHint(cluster: Cluster, { guessed = [], vhost }: ClusterQueue): string | null {
  const { definitions, version } = cluster;
  if (!knows(cluster, 'policies')) return 'a policy that was not read may apply';
  if (guessed.includes('name') && version.mirrorsQueues) {
    const policy = definitions.policies.find((each) => each.vhost === vhost && setsKey(each, 'ha-mode'));
    if (policy !== undefined) return `the real name may match the mirroring policy ${quote(policy.name)}`;
  }
  return null;
}

/** What speaks against the guess that a queue is a classic one, as a clause; null if nothing does. */
export function findTypeDoubt(
  { application, deployment, queues }: Cluster,
  queue: ClusterQueue,
): string | null {
  if (queue.type !== 'classic' || !queue.guessed?.includes('type')) return null;
  // A policy that mirrors it is better evidence than a command that was not read, or than missing code.
  const isLone = queue.replicas.length === 1;
  const source =
    application?.quorumMentions?.[0] ??
    queues.find(({ type }) => type === 'quorum') ??
    deployment?.unreadParts.find(
      (part) => isLone && part.kind === 'command' && part !== deployment.appliedScript,
    );
  if (source?.location) return `${source.location.file} may declare quorum queues`;
  if (isInvented(queue) && application !== null && mayUseOnlyTemporaryQueues(application))
    return 'the code may consume only from temporary queues';
  return isLone && application === null ? 'no code is known to use this deployment' : null;
}

function mayUseOnlyTemporaryQueues({ consumers }: NonNullable<Cluster['application']>): boolean {
  return consumers.length > 0 && consumers.every(({ mayHaveTemporaryQueue }) => mayHaveTemporaryQueue);
}
