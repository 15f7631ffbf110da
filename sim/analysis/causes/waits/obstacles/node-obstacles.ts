/** What kept a node from working: its outages with their phases, and its disk. */
import { NO_RECORD, type RecordNumber } from '../../../../kernel/record-values.ts';
import type { OutageFact } from '../../../facts/cluster/fact.ts';
import type { History } from '../../../facts/cluster/history.ts';
import type { NodeStateSpan } from '../../../facts/cluster/node-history.ts';
import type { Span } from '../../../facts/cluster/spans.ts';
import { SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import type { QueueWithType } from '../../evidence/queue-with-type.ts';
import { createEnding, type WaitEnding } from '../../evidence/wait-ending.ts';
import { createReason, type WaitReason } from '../../evidence/wait-reason.ts';
import { state } from '../../evidence/reasons/reason-table.ts';
import { listBootWaits } from './boot-obstacles.ts';
import { during, follows, intersect, type WaitObstacle } from './obstacle.ts';

/** The states through which a node goes until it runs again. They divide a wait into parts, but give no reason. */
export function listOutagePhases(history: History, node: string, period: Span): readonly WaitObstacle[] {
  return history
    .node(node)
    .states.between(period.fromUs, period.untilUs)
    .filter(({ state }) => state !== 'running')
    .map((span) => ({
      ...during([span], () => describeStateEnd(history, node, span)),
      listBehind: () =>
        span.state === 'down' ? listPodPhases(history, node, false) : listBootWaits(history, node, span),
    }));
}

/** The periods in which none of these nodes ran. */
export function listBlackouts(
  history: History,
  nodes: readonly { readonly name: string }[],
): readonly Span[] {
  return nodes.reduce<readonly Span[]>(
    (spans, { name }) =>
      history
        .node(name)
        .absences()
        .flatMap((absence) => spans.map((span) => intersect(span, absence)))
        .filter(({ fromUs, untilUs }) => fromUs < untilUs),
    [{ fromUs: 0, untilUs: Infinity }],
  );
}

/** A blackout begins with the outage of the last node, and lasts until the first one runs again. */
export function listBlackoutObstacles(
  history: History,
  nodes: readonly { readonly name: string }[],
): readonly WaitObstacle[] {
  return listBlackouts(history, nodes).map((blackout) => {
    const [last] = nodes
      .flatMap(({ name }) => history.node(name).outages.at(blackout.fromUs))
      .toSorted((a, b) => b.fromUs - a.fromUs);
    const first = nodes.find(({ name }) => history.node(name).at(blackout.untilUs) === 'running');
    return {
      spans: [blackout],
      explain: () => createReason(history, state('noNodeRan', {}), last ?? blackout),
      listBehind: (period) => (first ? listOutagePhases(history, first.name, period) : []),
    };
  });
}

/** Describes what ended this state of the node. Undefined if a further fault ended it, or a boot failed. */
function describeStateEnd(
  history: History,
  node: string,
  { state, fromUs, untilUs }: NodeStateSpan,
): WaitEnding | undefined {
  const next = history.node(node).at(untilUs);
  if (next === 'down' || next === 'frozen') return undefined;
  if (state === 'booting') return next === 'running' ? createEnding('node_booted', [node]) : undefined;
  if (state === 'frozen') {
    const freeze = history
      .node(node)
      .outages.at(fromUs)
      .find(({ how }) => how === 'frozen');
    return { ...createEnding('node_thawed', [node]), because: freeze?.number };
  }
  return createEnding(state === 'paused' ? 'node_resumed' : 'node_started', [node]);
}

/**
 * Lists the states that a pod goes through: `unready` with `needsReadiness`, and otherwise the states before it. Only
 * clients of a Service wait for readiness. Peers and queues just need the node to run.
 */
export function listPodPhases(
  history: History,
  pod: string,
  needsReadiness: boolean,
): readonly WaitObstacle[] {
  return history.pods.listPeriods(pod).flatMap((span) => {
    const { state } = span;
    if (state === 'ready' || (state === 'unready') !== needsReadiness) return [];
    return {
      ...during([span], () => createEnding('pod_state', [pod, state])),
      listBehind: (period: Span) => (needsReadiness ? listOutagePhases(history, pod, period) : []),
    };
  });
}

/** The fault behind a record, for as long as it lasted: the outage of a node, or else the step itself. */
export function listFaultPhases(
  history: History,
  record: RecordNumber,
  period: Span,
): readonly WaitObstacle[] {
  const outage = history.behind(record, 'outage');
  if (outage !== null) return listOutagePhases(history, outage.node, period);
  const step = history.behind(record, 'step');
  return step === null ? [] : [during([step], () => createEnding('fault_ended', [step.timeUs]))];
}

/** How the partition handling strategy took a node away; undefined for other outages. */
export function describeStrategyStop(history: History, outage: OutageFact | null): WaitEnding | undefined {
  if (outage?.how === 'autoheal') return createEnding('autoheal_restart', [outage.node]);
  if (outage?.how !== 'paused') return undefined;
  const lost = history.behind(outage.number, 'lost_peer', ({ reason }) => reason === 'net_tick_timeout');
  const cited = history.records.get(lost?.number)?.settings ?? [];
  const ending = createEnding('node_paused', [outage.node], cited);
  if (lost === null) return ending;
  const untilUs = history.partitions.findNoticedUs(lost);
  const silence = history.waits
    .listFor('host', lost.node, lost.peer)
    .find((each) => each.untilUs === untilUs);
  return { ...ending, timer: { fromUs: silence?.fromUs ?? 0, untilUs } };
}

/** Names the last alarm that ended with the wait, since another alarm may have prolonged the first one's block. */
export function describeAlarmEnd(history: History, { untilUs }: Span): WaitEnding | undefined {
  const [alarm] = history.alarms.all
    .filter((each) => follows(untilUs, each.untilUs) && each.untilUs <= untilUs)
    .toSorted((a, b) => b.untilUs - a.untilUs);
  return (
    alarm &&
    createEnding(alarm.endedWithNode ? 'alarm_ended_with_node' : 'alarm_cleared', [
      alarm.node,
      alarm.resource,
    ])
  );
}

/** The slow fsyncs of the nodes that work waited for. The reason names each node whose fsync lasted as long. */
export function listSlowSyncs(
  history: History,
  nodes: readonly string[],
  queue: QueueWithType | null,
  period: Span,
): readonly WaitObstacle[] {
  const syncs = nodes.flatMap((node) =>
    history.measuredWaits.listSlowSyncs(node, period).map((sync) => ({ ...sync, node })),
  );
  return syncs.map((sync) => {
    const listAlike = (held: Span): typeof syncs =>
      syncs.filter(
        ({ node, fromUs, untilUs }) =>
          node !== sync.node && fromUs <= held.fromUs + SHORT_WAIT_US && follows(untilUs, sync.untilUs),
      );
    const explain = (held: Span): WaitReason => {
      const others = listAlike(held);
      const names = [...new Set([sync, ...others].map(({ node }) => node))].toSorted();
      const causes = others.map(({ because }) => because);
      return {
        ...createReason(history, state('slowDisk', { nodes: names, queue }), sync, causes),
        ...(sync.because === NO_RECORD && {
          written: [{ scope: 'node', subject: sync.node, key: 'disk', value: '' }],
        }),
      };
    };
    return { ...during([sync], () => createEnding('fsync_done', [sync.node])), explain };
  });
}
