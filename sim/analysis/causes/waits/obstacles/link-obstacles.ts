/** What kept a shovel or a federation link from forwarding messages. */
import { groupBy } from '../../../../kernel/get-or-insert.ts';
import { linkRefused } from '../../../../world/records/links.ts';
import { areClusterPeers } from '../../../../scenario/clusters.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import type { TracedScenario } from '../../evidence/traced-scenario.ts';
import { findRecords } from '../../evidence/trace.ts';
import { createEnding } from '../../evidence/wait-ending.ts';
import { citeRecord, createReason, type WaitReason } from '../../evidence/wait-reason.ts';
import { state } from '../../evidence/reasons/reason-table.ts';
import type { NetworkObstacles } from './network-obstacles.ts';
import { describeAlarmEnd, listFaultPhases } from './node-obstacles.ts';
import { during, findLongest, subtractSpans, type WaitObstacle } from './obstacle.ts';

export class LinkObstacles {
  constructor(
    private readonly history: History,
    private readonly scenario: TracedScenario,
    private readonly network: NetworkObstacles,
  ) {}

  /** The links that have consumed from this queue. */
  listReaders(queue: string): readonly string[] {
    return [...this.history.links.sources].flatMap(([link, queues]) => (queues.has(queue) ? link : []));
  }

  listNodes(link: string): readonly string[] {
    return [
      ...new Set(this.history.links.placements.flatMap((each) => (each.link === link ? each.node : []))),
    ];
  }

  /** The silences and delays between the link's nodes and other clusters. Only links use those connections. */
  listConnectionWaits(link: string, period: Span): readonly WaitObstacle[] {
    const { history, network } = this;
    const { nodes } = this.scenario;
    return this.listNodes(link).flatMap((node) =>
      nodes
        .filter(({ name }) => name !== node && !areClusterPeers(nodes, node, name))
        .flatMap(({ name: peer }) => [
          ...network.listSilences(node, peer).map((silence) => ({
            ...during([silence], () => network.describeSilenceEnd(silence)),
            explain: () =>
              citeRecord(history, silence.record, state('waitedForOtherCluster', { node, peer })),
            listBehind: (held: Span) => network.listBehindSilence(silence, held),
          })),
          ...network.listDelays(node, peer, period),
        ]),
    );
  }

  /** The periods in which an alarm at the destination blocked a shovel or a federation link. */
  listBlocks(links: readonly string[]): readonly WaitObstacle[] {
    const { history } = this;
    const placements = history.links.placements.filter(({ link }) => links.includes(link));
    return [...groupBy(placements, ({ node }) => node)].flatMap(([node, own]) =>
      history.waits
        .list('host', node)
        .filter(({ kind }) => kind === 'blocked')
        .map((wait) => {
          const statement = state('linkBlocked', {
            link: own.length === 1 ? own[0]!.link : null,
            node,
            destination: wait.on,
          });
          return {
            ...during([wait], () => describeAlarmEnd(history, wait)),
            explain: () => createReason(history, statement, wait.record),
          };
        }),
    );
  }

  /** The periods in which a shovel or federation link did not run. Periods with the same fault form one obstacle. */
  listOutages(link: string | null, period: Span): readonly WaitObstacle[] {
    if (link === null) return [];
    const { history } = this;
    const outages = history.links.listOutages(link).filter((outage) => measureOverlapUs(outage, period) > 0);
    const alike = groupBy(outages, ({ end }) => history.behind(end.number, 'step'));
    return [...alike.values()].flatMap((spans) => {
      const outage = findLongest(spans, period);
      const [end] = findRecords(history, outage.end.number);
      const wait = history.waits
        .list('link', link)
        .findLast(({ fromUs }) => fromUs >= outage.fromUs && fromUs < outage.untilUs);
      if (end === undefined) return [];
      const explain = (): WaitReason => {
        const refusal = end.causes.find(({ type }) => type === linkRefused);
        if (refusal !== undefined) return citeRecord(history, refusal);
        const isPermanent = wait?.kind === 'no_restart';
        const isDelayed =
          wait !== undefined && findLongest([...subtractSpans([outage], [wait]), wait], period) === wait;
        return citeRecord(history, isPermanent || isDelayed ? wait.record : end);
      };
      return {
        ...during(spans, () => ({
          ...createEnding('link_restarted', [link], wait?.record.settings),
          ...(wait && { timer: wait }),
        })),
        explain,
        listBehind: (held: Span) => listFaultPhases(history, outage.end.number, held),
      };
    });
  }
}
