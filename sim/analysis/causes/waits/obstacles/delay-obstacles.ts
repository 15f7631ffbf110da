/** What held up messages that reach their queue through the delayed message plugin. */
import type { History } from '../../../facts/cluster/history.ts';
import type { Span } from '../../../facts/cluster/spans.ts';
import { state } from '../../evidence/reasons/reason-table.ts';
import { createReason } from '../../evidence/wait-reason.ts';
import { listOutagePhases } from './node-obstacles.ts';
import { type HeldPeriod, type WaitObstacle, limitTo } from './obstacle.ts';
import type { ReplicaObstacles } from './replica-obstacles.ts';

/** What kept the nodes from delivering the delayed messages that were due for the period's queue. */
export function listDelayObstacles(
  history: History,
  replicas: ReplicaObstacles,
  { queue, wants }: HeldPeriod,
): readonly WaitObstacle[] {
  const { overdue = [], missed = [], sent = [] } = history.delays.find(queue) ?? {};
  return [
    ...overdue.map((span): WaitObstacle => {
      const { node, fromUs, untilUs } = span;
      const outage = history
        .node(node)
        .outages.all.find((each) => each.untilUs > fromUs && each.fromUs < untilUs);
      return {
        spans: [span],
        explain: () =>
          createReason(
            history,
            state('delaysOverdue', { node, queue }),
            outage ? { fromUs, number: outage.number } : span,
          ),
        listBehind: (held) => listOutagePhases(history, node, held),
      };
    }),
    ...missed.map((span) => ({
      spans: [span],
      explain: () => createReason(history, state('delaysLost', { node: span.node, queue }), span),
    })),
    ...sent.map((span) =>
      limitTo([span], (held) =>
        replicas.listForLeader({ queue, wants, server: span.node, workload: '' }, held),
      ),
    ),
  ];
}

/** Lists the obstacles before a delay. A consumer only feels each of them `delayUs` later. */
export function listBeforeDelay(
  period: HeldPeriod,
  delayUs: number,
  list: (period: HeldPeriod) => readonly WaitObstacle[],
): readonly WaitObstacle[] {
  if (delayUs === 0) return list(period);
  return list(moveSpan(period, -delayUs)).map((obstacle) => postponeObstacle(obstacle, delayUs));
}

function moveSpan<Moved extends Readonly<Span>>(span: Moved, byUs: number): Moved {
  return { ...span, fromUs: span.fromUs + byUs, untilUs: span.untilUs + byUs };
}

function postponeObstacle(obstacle: WaitObstacle, byUs: number): WaitObstacle {
  const { spans, explain, listBehind, findEnding } = obstacle;
  return {
    ...obstacle,
    spans: spans.map((span) => moveSpan(span, byUs)),
    ...(explain && { explain: (held) => explain(moveSpan(held, -byUs)) }),
    ...(listBehind && {
      listBehind: (held) => listBehind(moveSpan(held, -byUs)).map((each) => postponeObstacle(each, byUs)),
    }),
    ...(findEnding && { findEnding: (timeUs) => findEnding(timeUs - byUs) }),
  };
}
