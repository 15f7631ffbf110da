/** What a booting node waited for: the Mnesia tables of a peer, or a majority for Khepri. */
import type { RecordNumber } from '../../../../kernel/record-values.ts';
import type { History } from '../../../facts/cluster/history.ts';
import type { NodeStateSpan } from '../../../facts/cluster/node-history.ts';
import { separates } from '../../../facts/cluster/separations.ts';
import type { Span } from '../../../facts/cluster/spans.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import { state } from '../../evidence/reasons/reason-table.ts';
import { createEnding } from '../../evidence/wait-ending.ts';
import { createReason } from '../../evidence/wait-reason.ts';
import { during, type WaitObstacle } from './obstacle.ts';

export function listBootWaits(history: History, node: string, boot: NodeStateSpan): readonly WaitObstacle[] {
  if (boot.state !== 'booting') return [];
  // With Khepri, a node asks its peers for their votes until the metadata store has a leader (K-16).
  const elections = history.measuredWaits
    .list({ group: 'metadata' }, boot)
    .filter(({ kind, host }) => kind === 'votes' && host === node);
  const hasBooted = history.node(node).at(boot.untilUs) === 'running';
  const waits = hasBooted ? [...elections, { ...boot, on: boot.tableWait?.peers ?? [] }] : [];
  return [
    ...listTableWaits(history, node, boot),
    ...waits.flatMap((wait) => wait.on.flatMap((peer) => listReturns(history, node, peer, wait))),
  ];
}

/** The periods in which a booting node waited for a peer with its Mnesia tables to be started (CLU-12). */
function listTableWaits(history: History, node: string, boot: NodeStateSpan): readonly WaitObstacle[] {
  return (boot.tableWait?.peers ?? []).flatMap((peer) => {
    const { states, outages } = history.node(peer);
    const [outage] = outages.at(boot.fromUs);
    const start = states.all.find(({ state, fromUs }) => state === 'booting' && fromUs > boot.fromUs);
    const untilUs = start?.fromUs ?? Infinity;
    // A boot that succeeded without this peer has got its tables from another one.
    const wasNeeded = untilUs <= boot.untilUs || history.node(node).at(boot.untilUs) !== 'running';
    if (outage === undefined || !wasNeeded) return [];
    const ownOutages = history.node(node).outages.at(boot.fromUs);
    return {
      ...during([{ fromUs: boot.fromUs, untilUs }], () => createEnding('table_source_started', [peer, node])),
      explain: () =>
        createReason(
          history,
          state('waitedForTables', { node, peer }),
          { timeUs: boot.fromUs, number: outage.number },
          ownOutages.map(({ number }) => number),
        ),
    };
  });
}

/** The absences of a peer that the wait ended with. One that was over long before has not decided its length. */
function listReturns(history: History, node: string, peer: string, wait: Span): readonly WaitObstacle[] {
  return listAbsences(history, node, peer)
    .filter(({ untilUs }) => untilUs > wait.fromUs + SHORT_WAIT_US)
    .filter(({ untilUs }) => untilUs <= wait.untilUs && wait.untilUs - untilUs < LONG_WAIT_US)
    .map(({ because, ...span }) =>
      during([span], () => ({ ...createEnding('boot_peer_reached', [node, peer]), because })),
    );
}

/** The periods in which the peer was partitioned from the node, or neither ran nor booted. */
function listAbsences(
  history: History,
  node: string,
  peer: string,
): readonly (Span & { readonly because: RecordNumber | undefined })[] {
  const { states, outages } = history.node(peer);
  return [
    ...history.separations.all
      .filter((each) => separates(each, node, peer))
      .map(({ fromUs, untilUs }) => ({
        fromUs,
        untilUs,
        because: history.steps.all.find((step) => step.fromUs === fromUs)?.number,
      })),
    ...states.all
      .filter((span) => span.state !== 'running' && span.state !== 'booting')
      .map(({ fromUs, untilUs }) => ({ fromUs, untilUs, because: outages.at(fromUs).at(-1)?.number })),
  ];
}
