/** The spans in which the nodes behind a client could not reach each other, or a link did not run, as obstacles. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { linkRefused } from '../../world/records/links.ts';
import { measureOverlapUs, type Span } from '../history/spans.ts';
import { findLongest } from './client-obstacles.ts';
import type { LostPeer } from '../history/fact.ts';
import type { History } from '../history/history.ts';
import type { RecordedWait } from '../history/wait-history.ts';
import { explainRecord, type StallReason, createReason, type StallScenario } from '../stalls/reason.ts';
import { type Citation, type ReasonText, reasonTexts } from '../words/reasons.ts';
import type { HeldPeriod, WaitObstacle } from './obstacles.ts';
import { since } from './queue-obstacles.ts';
import { findRecords } from './trace.ts';
import { listQueueClients } from './queue-clients.ts';

export class ClusterObstacles {
  constructor(
    private readonly history: History,
    private readonly scenario: StallScenario,
  ) {}

  /** What separated the nodes of the clients and of the queue's leaders from their peers, the deepest first. */
  list(period: HeldPeriod): {
    readonly likely: readonly WaitObstacle[];
    readonly remote: readonly WaitObstacle[];
  } {
    const { history } = this;
    const servers = this.listServers(period);
    const leaders = history
      .queue(period.queue)
      .replicas.leaders.between(period.fromUs, period.untilUs)
      .map(({ node }) => node);
    const nodes = [...new Set([...servers, ...leaders])];
    const peers = [...new Set([...leaders, ...this.scenario.nodes.map(({ name }) => name)])];
    const waits = nodes.flatMap((node) =>
      peers.flatMap((peer) => history.waits.listFor('host', node, peer).map((wait) => ({ node, wait }))),
    );
    const losses = nodes.flatMap((node) => history.peers.between(node, period));
    const cutOff = nodes.filter((node) => this.isInMinority(node, period));
    return {
      likely: [
        ...this.listLastingEffects(period, losses),
        ...waits.map(({ node, wait }) => ({
          spans: [wait],
          explain: () => this.explainWait(node, wait, period),
        })),
        ...cutOff.map((node) => ({
          // The node was partitioned before it noticed.
          spans: [
            ...history.peers.between(node, period),
            ...waits.flatMap((each) => (each.node === node && each.wait.kind === 'silence' ? each.wait : [])),
          ],
          explain: () => this.explainMinority(node, servers.includes(node), period),
        })),
      ],
      remote: losses.map((lost) => ({
        spans: [lost],
        explain: () => createReason(history, describeLoss(lost), lost),
      })),
    };
  }

  /** The periods in which a shovel or federation link did not run. Those with the same fault make one obstacle. */
  listLinkOutages(link: string | null, period: Span): readonly WaitObstacle[] {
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
      const explain = (): StallReason => {
        const refusal = end.causes.find(({ type }) => type === linkRefused);
        if (refusal !== undefined) return explainRecord(history, refusal);
        const isPermanent = wait?.kind === 'no_restart';
        const isDelayed =
          wait !== undefined && measureOverlapUs(wait, outage) * 2 > measureOverlapUs(outage, period);
        return explainRecord(history, isPermanent || isDelayed ? wait.record : end);
      };
      return { spans, explain };
    });
  }

  private listServers(period: HeldPeriod): readonly string[] {
    const { workloads, fromUs, untilUs } = period;
    const servers = workloads.flatMap((workload) =>
      listQueueClients(workload, period).flatMap((name) =>
        [fromUs, (fromUs + untilUs) / 2].flatMap(
          (us) => this.history.serverOf(workload.name, name, us) ?? [],
        ),
      ),
    );
    return [...new Set(servers)];
  }

  /** What a separation leaves behind for good: a split-brain, or a stream that has lost track of a channel. */
  private listLastingEffects(period: HeldPeriod, losses: readonly LostPeer[]): readonly WaitObstacle[] {
    const { history, scenario } = this;
    const { queue, wants, isLasting } = period;
    if (!isLasting) return [];
    const [partition] = scenario.nodes.flatMap(({ name }) => history.node(name).partition ?? []);
    if (wants === 'delivery' && partition !== undefined && history.queues.rivalsOf(queue).length > 0) {
      const began = history.behind(partition.number, 'step') ?? partition;
      return [since(began, () => createReason(history, reasonTexts.onOtherSide(queue), partition))];
    }
    const lost = losses.find(({ untilUs }) => untilUs < period.untilUs);
    if (history.queue(queue).type !== 'stream' || lost === undefined) return [];
    const text =
      wants === 'delivery'
        ? reasonTexts.forgottenByStream(queue, lost.node, lost.peer)
        : reasonTexts.writerMoved(queue);
    return [since(history.behind(lost.number, 'step') ?? lost, () => createReason(history, text, lost))];
  }

  private isInMinority(node: string, period: HeldPeriod): boolean {
    const { nodes } = this.scenario;
    const cluster = nodes.find(({ name }) => name === node)?.cluster;
    const lost = new Set(this.history.peers.between(node, period).map(({ peer }) => peer));
    return lost.size > 0 && lost.size * 2 >= nodes.filter((each) => each.cluster === cluster).length;
  }

  /** A node waited for a silent peer, until the peer answered again or one of them gave up the other. */
  private explainWait(node: string, wait: RecordedWait, period: HeldPeriod): StallReason {
    const { history } = this;
    const { on: peer, record } = wait;
    if (wait.kind !== 'silence') return explainRecord(history, record);
    const step = history.behind(record.number, 'step');
    const hasTimedOut = [node, peer]
      .flatMap((each) => history.peers.between(each, { fromUs: wait.fromUs, untilUs: Infinity }))
      .some(
        (lost) =>
          lost.reason === 'net_tick_timeout' &&
          [node, peer].includes(lost.peer) &&
          history.behind(lost.number, 'step') === step,
      );
    const outvoted = this.describeOutvoting(node, period);
    if (outvoted !== null) return explainRecord(history, record, outvoted);
    if (!hasTimedOut && period.wants !== 'declaration') return explainRecord(history, record);
    return explainRecord(
      history,
      record,
      reasonTexts.waitedForPeer(node, peer, hasTimedOut, this.citeSilence(period)),
    );
  }

  /** Null unless the node led a quorum queue when the period began, and another node was elected during it. */
  private describeOutvoting(node: string, { queue: name, fromUs, untilUs }: HeldPeriod): ReasonText | null {
    const { type, promotions, replicas } = this.history.queue(name);
    if (type !== 'quorum' || !replicas.leaders.at(fromUs).some((leader) => leader.node === node)) return null;
    const elected = promotions.find(
      (each) => each.node !== node && each.timeUs > fromUs && each.timeUs < untilUs,
    );
    return elected === undefined ? null : reasonTexts.outvoted(name, node, elected.node);
  }

  private citeSilence({ wants, queue }: HeldPeriod): Citation {
    if (wants === 'declaration')
      return this.scenario.nodes[0]!.config.ignoresPartitions === true
        ? ['HAZ4-6', 'K-4']
        : ['HAZ-46', 'CLU-9'];
    return this.history.queue(queue).type === 'stream' ? ['HAZ4-Q-44', 'S4-6'] : ['HAZ-45', 'NET-3'];
  }

  /** A node went on without a majority of its cluster. */
  private explainMinority(node: string, hasClient: boolean, period: HeldPeriod): StallReason {
    const { history } = this;
    const losses = history.peers.between(node, period);
    const last = losses.at(-1)!;
    const { type } = history.queue(period.queue);
    const text = hasClient
      ? reasonTexts.cutOff(node, period.workloads[0]!.name, type)
      : (this.describeOutvoting(node, period) ?? describeLoss(last));
    return createReason(
      history,
      text,
      last,
      losses.map(({ number }) => number),
    );
  }
}

/** Only a peer that fell silent makes a node wait for net_ticktime. */
function describeLoss({ node, peer, reason }: LostPeer): ReasonText {
  return reasonTexts.apart(node, peer, reason === 'net_tick_timeout');
}
