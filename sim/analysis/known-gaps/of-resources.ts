/** Finds the nodes whose real memory or disk usage can reach a limit that the model's estimate stays below. */
import { getVersion } from '../../catalog/versions/versions.ts';
import type { Workload } from '../../scenario/model.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { type KnownGap, type KnownGapSubjects, makeKnownGapStatement as state } from '../notes/known-gap.ts';
import { type GapFacts, isNode } from './gap-facts.ts';

/** The messages that credit flow lets wait in the mailboxes of a publisher's channel and its queue. */
const MAILBOX_MESSAGES = 800;

type MemoryHolder = KnownGapSubjects['uncountedMemory'][1];
type PublishingWorkload = Extract<Workload, { readonly kind: 'publish' }>;

/** For each holder of messages that the model does not count: the most bytes that it can have had on a node. */
const UNCOUNTED: Readonly<Record<MemoryHolder, (facts: GapFacts, node: string) => number>> = {
  mailboxes: (facts, node) =>
    waitsForPeer(facts, node)
      ? sumPublishedBytes(
          facts,
          (each) => Math.min(MAILBOX_MESSAGES, each.maxInFlight ?? Infinity) * each.count,
        )
      : 0,
  delayed_messages: (facts) => (facts.rules.includes('DM-2') ? sumPublishedBytes(facts) : 0),
  shovel: (facts, node) => (hasUnboundedShovel(facts, node) ? sumPublishedBytes(facts) : 0),
};

export function findResourceGaps(facts: GapFacts): readonly KnownGap[] {
  return [...findMemoryGaps(facts), ...findNearAlarm(facts, 'memory'), ...findNearAlarm(facts, 'disk')];
}

function findNearAlarm({ resources = {} }: GapFacts, resource: 'memory' | 'disk'): readonly KnownGap[] {
  const node = Object.keys(resources).find((name) => resources[name]![`${resource}_alarm`] === 'possible');
  if (node === undefined) return [];
  return [{ name: `${resource}_estimate`, damage: 'waits', statement: state('nearAlarm', node, resource) }];
}

function findMemoryGaps(facts: GapFacts): readonly KnownGap[] {
  const nodes = Object.entries(facts.resources ?? {});
  const nearLimit = nodes.find(([, { oom }]) => oom === 'possible');
  const uncounted = (Object.keys(UNCOUNTED) as MemoryHolder[]).flatMap((holder) =>
    nodes
      .filter(([, { memory_alarm: alarm }]) => alarm !== 'reached')
      .flatMap(([node, { peak_memory_bytes: peakBytes, limits }]) => {
        const bytes = UNCOUNTED[holder](facts, node);
        const isEnough = bytes > 0 && peakBytes + bytes > limits.memory_watermark_bytes;
        return isEnough ? state('uncountedMemory', node, holder, bytes) : [];
      })
      .slice(0, 1),
  );
  return [...(nearLimit ? [state('nearMemoryLimit', nearLimit[0])] : []), ...uncounted].map((statement) => ({
    name: 'memory_estimate',
    damage: statement.kind === 'nearMemoryLimit' ? 'lasting' : 'waits',
    statement,
  }));
}

/** `findLimit` returns the most messages of a publisher that count. */
function sumPublishedBytes(
  { scenario, metrics }: GapFacts,
  findLimit: (publisher: PublishingWorkload) => number = () => Infinity,
): number {
  return scenario.workloads.filter(isPublisher).reduce((sum, each) => {
    const published = metrics.byWorkload.get(each.name)?.published ?? 0;
    return sum + Math.min(findLimit(each), published) * each.bodyBytes;
  }, 0);
}

/** Publishes wait in mailboxes while another node is silent or its link is saturated. */
function waitsForPeer({ scenario, history }: GapFacts, node: string): boolean {
  return (
    history.waits.list('host', node).some(({ kind, on }) => kind === 'silence' && isNode(scenario, on)) ||
    history.saturations.some(({ from, to }) => from === node && isNode(scenario, to))
  );
}

/** True if a shovel without flow control went on taking messages while its destination was blocked. */
function hasUnboundedShovel({ scenario, history: { links, waits } }: GapFacts, node: string): boolean {
  const version = getVersion(scenario.nodes.find(({ name }) => name === node)?.rabbitmq ?? scenario.rabbitmq);
  const isBounded = (ackMode: string): boolean =>
    ackMode === 'on-confirm' || (ackMode === 'on-publish' && version.shovelsUseCreditFlow);
  return (
    links.placements.some((each) => each.node === node && !isBounded(each.ackMode)) &&
    waits.list('host', node).some(({ kind }) => kind === 'blocked')
  );
}
