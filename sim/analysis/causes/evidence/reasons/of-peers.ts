/**
 * Peers, disks and links that do not answer. For example, a client publishes through rabbit2, and rabbit1, which has
 * the queue's leader, freezes. The confirm waits until rabbit2 gives that node up: `waitedForPeer`.
 */
import { capitalise, listFew } from '../../../../text/phrases.ts';
import type { QueueTypeName } from '../../../../world/records/queue-types.ts';
import type { QueueWithType } from '../queue-with-type.ts';
import { type Citation, defineReason, NO_CITATION, type NodeNames, type ReasonWords } from './reason-row.ts';

/** A queue at the beginning of a wait. */
export interface QueueRoles {
  readonly name: string;
  readonly type: QueueTypeName;
  readonly isReplicated: boolean;
  readonly leader: string | undefined;
  readonly replicas: readonly string[];
  /** The waiting node hears from no majority of the replicas. */
  readonly lacksQuorum?: boolean;
  /** An upstream workload on the waiting node. The sentence names it, or the node would seem unrelated. */
  readonly client?: string;
}

const citeSilence = (wasSilent: boolean): Citation => (wasSilent ? ['HAZ-45', 'NET-8'] : NO_CITATION);

export const reasonsOfPeers = {
  cutOff: defineReason<{ node: string; client: string; type: QueueTypeName; queue: QueueRoles | null }>({
    cites: ({ type }) => ['HAZ-59', type === 'classic' ? 'PAR-33' : 'QQ-3'],
    say: ({ node, client, queue }, words) =>
      `Client "${client}" was connected to ${node}, which could not reach ${describeNeededNodes(words, node, queue)}`,
  }),
  leaderCutOff: defineReason<{ node: string; peers: NodeNames; queue: QueueRoles; wasSilent: boolean }>({
    cites: ({ wasSilent }) => citeSilence(wasSilent),
    say: ({ node, peers, queue }, { nameQueue }) =>
      `${capitalise(nameQueue(queue.name, queue.type))} ${queue.isReplicated ? 'had its leader' : 'exists only'} on ${node}, which lost contact with ${listFew(peers, 'nodes')}`,
  }),
  outvoted: defineReason<{ queue: string; former: string }>({
    cites: ['HAZ-59', 'QQ-3'],
    say: ({ queue, former }) =>
      `${former} kept acting as the leader of queue "${queue}" without a quorum, and its clients kept waiting for it`,
  }),
  apart: defineReason<{ node: string; peer: string; wasSilent: boolean }>({
    cites: ({ wasSilent }) => citeSilence(wasSilent),
    say: ({ node, peer }) => `${node} had no connection to ${peer}`,
  }),
  waitedForPeer: defineReason<{ node: string; peer: string; queue: QueueRoles | null; citation: Citation }>({
    cites: ({ citation }) => citation,
    neverConfirms: true,
    say: ({ node, peer, queue }, words) => describeDependency(words, node, peer, queue),
  }),
  waitedForMetadata: defineReason<{ node: string; peer: string; citation: Citation }>({
    cites: ({ citation }) => citation,
    say: ({ node, peer }) => `${node} got no response from ${peer}, which blocked its metadata changes`,
  }),
  waitedForOtherCluster: defineReason<{ node: string; peer: string }>({
    say: ({ node, peer }) =>
      `${node} got no response from ${peer} in the other cluster, so no messages moved between them`,
  }),
  /** `queue` is null for a change of metadata. */
  slowDisk: defineReason<{ nodes: NodeNames; queue: QueueWithType | null }>({
    say: ({ nodes, queue }, { nameQueue }) =>
      `${queue === null ? 'A metadata change' : capitalise(nameQueue(queue.name, queue.type))} waited for an fsync on ${listFew(nodes, 'nodes')}`,
  }),
  linkBlocked: defineReason<{ link: string | null; node: string; destination: string }>({
    cites: ['HAZ-55', 'BRK-45'],
    say: ({ link, node, destination }, { nameLink }) =>
      `${destination} stopped reading from ${link === null ? `a shovel or federation link on ${node}` : nameLink(link)}, so nothing that it forwarded arrived`,
  }),
};

/** Why a node that hears nothing from a peer cannot serve a queue. */
function describeDependency(
  { nameQueue }: ReasonWords,
  node: string,
  peer: string,
  queue: QueueRoles | null,
): string {
  const silence = `${node} got no response from ${peer}`;
  if (queue === null) return silence;
  const name = nameQueue(queue.name, queue.type);
  const subject = queue.client === undefined ? node : `${node}, to which "${queue.client}" was connected,`;
  if (peer === queue.leader)
    return `${subject} got no response from ${peer}, ${queue.isReplicated ? 'the leader of' : 'which hosts'} ${name}`;
  const isAwaited = queue.replicas.includes(peer) && (queue.type === 'classic' || queue.lacksQuorum === true);
  if (!isAwaited)
    return node === queue.leader ? `${node}, which hosts ${name}, got no response from ${peer}` : silence;
  if (queue.type === 'classic') return `${silence}, and mirrored ${name} waits for every mirror`;
  return `${silence}, so it could not reach a quorum of ${name}`;
}

function describeNeededNodes({ nameQueue }: ReasonWords, node: string, queue: QueueRoles | null): string {
  if (queue === null) return 'a majority of the cluster';
  const name = nameQueue(queue.name, queue.type);
  if (queue.type !== 'classic') return `a quorum of ${name}`;
  if (queue.leader === node || queue.leader === undefined)
    return queue.isReplicated ? `the mirrors of ${name}` : 'a majority of the cluster';
  return `${queue.isReplicated ? 'the leader of ' : ''}${name} on ${queue.leader}`;
}
