/** Where shovels and federation links ran, and how they ended. */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import {
  linkCleanedUp,
  linkRefused,
  linkRunning,
  linkTerminated,
  linkUnbinding,
} from '../../../world/records/links.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { FactLog, OtherFact } from './fact.ts';
import type { NodeHistories } from './node-history.ts';
import { type Span, Spans } from './spans.ts';
import type { WaitHistory } from './wait-history.ts';
import { nodeState } from '../../../world/records/cluster.ts';
import type { HeardRecord } from '../../../world/records/record.ts';

/** Maximum number of ends that are kept for each link. Beyond it, the oldest are forgotten. */
const ENDS_MAX = 1_000;

/** A period in which a link did not run. `end` is the first of its ends in this period. */
export interface LinkOutage extends Span {
  readonly end: OtherFact;
}

interface LinkWorkers {
  readonly type: string;
  /** The periods in which the link should run. */
  readonly lives: Spans<Span>;
  /** During a partition, each side can run one. */
  readonly workers: Spans<Span & { readonly node: string }>;
}

export class LinkHistories {
  readonly workers = new Map<string, LinkWorkers>();
  private readonly ends = new Map<string, OtherFact[]>();
  private readonly outages = new Map<string, Spans<LinkOutage>>();
  /** When each link first ran. */
  readonly startedUs = new Map<string, number>();
  /** Each link with each node on which it has run. */
  readonly placements: { readonly link: string; readonly node: string; readonly ackMode: string }[] = [];
  /** The queues from which each link has consumed. */
  readonly sources = new Map<string, Set<string>>();
  /** By the record in which a link removed upstream bindings: another node on which the same link was running. */
  private readonly rivals = new Map<RecordNumber, string>();

  constructor(journal: Journal, log: FactLog, nodes: NodeHistories, waits: WaitHistory) {
    this.watchWorkers(journal, nodes);
    this.watchRivals(journal, log, nodes, waits);
    this.watchCleanUps(journal, log);
    const refusals = new Map<number, RecordNumber>();
    journal.on(linkRefused, ({ number, link }) => void refusals.set(link, number));
    journal.on(linkTerminated, ({ timeUs, link, node, because }) => {
      const name = journal.text(link);
      const ends = getOrInsert(this.ends, name, () => []);
      if (ends.length >= ENDS_MAX) ends.shift();
      const end = log.add('link_end', timeUs, node, because);
      ends.push(end);
      log.records.inferCause(end.number, refusals.get(link) ?? NO_RECORD);
      refusals.delete(link);
      const outages = getOrInsert(this.outages, name, () => new Spans<LinkOutage>(ENDS_MAX));
      if (outages.latest?.untilUs !== Infinity) outages.begin({ end, fromUs: timeUs, untilUs: Infinity });
    });
    journal.on(linkRunning, ({ timeUs, link, node, queue, ackMode }) => {
      getOrInsert(this.sources, journal.text(link), () => new Set()).add(journal.text(queue));
      const placement = {
        link: journal.text(link),
        node: journal.text(node),
        ackMode: journal.text(ackMode),
      };
      if (!this.placements.some((each) => each.link === placement.link && each.node === placement.node))
        this.placements.push(placement);
      getOrInsert(this.startedUs, journal.text(link), () => timeUs);
      const outage = this.outages.get(journal.text(link))?.latest;
      if (outage?.untilUs === Infinity) outage.untilUs = timeUs;
    });
  }

  findRival(unbinding: RecordNumber): string | undefined {
    return this.rivals.get(unbinding);
  }

  listOutages(link: string): readonly LinkOutage[] {
    return this.outages.get(link)?.all ?? [];
  }

  /** The last end of this link until `untilUs`; null if there is none. */
  findLastEnd(link: string, untilUs = Infinity): OtherFact | null {
    return this.ends.get(link)?.findLast((end) => end.timeUs <= untilUs) ?? null;
  }

  /** The first end of this link at `sinceUs` or later; null if there is none. */
  findNextEnd(link: string, sinceUs: number): OtherFact | null {
    return this.ends.get(link)?.find((end) => end.timeUs >= sinceUs) ?? null;
  }

  private watchWorkers(journal: Journal, nodes: NodeHistories): void {
    const endWorker = ({ workers }: LinkWorkers, node: number, timeUs: number): void => {
      for (const worker of workers.lasting()) if (worker.node === journal.text(node)) worker.untilUs = timeUs;
    };
    const noteChange = ({ timeUs, link, type, node }: HeardRecord<'link type node'>): LinkWorkers => {
      const linkWorkers = getOrInsert(this.workers, journal.text(link), (): LinkWorkers => ({
        type: journal.text(type),
        lives: new Spans(ENDS_MAX),
        workers: new Spans(ENDS_MAX),
      }));
      if (linkWorkers.lives.latest?.untilUs !== Infinity)
        linkWorkers.lives.begin({ fromUs: timeUs, untilUs: Infinity });
      endWorker(linkWorkers, node, timeUs);
      return linkWorkers;
    };
    journal.on(linkRunning, (record) => {
      noteChange(record).workers.begin({
        node: journal.text(record.node),
        fromUs: record.timeUs,
        untilUs: Infinity,
      });
    });
    journal.on(linkTerminated, (record) => {
      const reason = journal.text(record.reason);
      if (reason === 'end_of_experiment') return;
      const { lives } = noteChange(record);
      if (reason === 'autodelete') lives.latest!.untilUs = record.timeUs;
    });
    // A link that dies with its node leaves no record.
    journal.on(nodeState, ({ timeUs, node }) => {
      if (!nodes.get(journal.text(node)).isUp)
        for (const own of this.workers.values()) endWorker(own, node, timeUs);
    });
  }

  /** A starting link first deletes its internal exchange. After a clean-up, the route was missing even before that. */
  private watchCleanUps(journal: Journal, log: FactLog): void {
    const cleanUps = new Map<number, { readonly number: RecordNumber; hasRestarted: boolean }>();
    journal.on(linkCleanedUp, ({ number, link }) => void cleanUps.set(link, { number, hasRestarted: false }));
    journal.on(linkRunning, ({ link }) => {
      const cleanUp = cleanUps.get(link);
      if (cleanUp !== undefined) cleanUp.hasRestarted = true;
    });
    journal.on(linkUnbinding, ({ number, link, because }) => {
      const cleanUp = cleanUps.get(link);
      if (!cleanUp?.hasRestarted) return;
      cleanUps.delete(link);
      if (because === NO_RECORD && !this.rivals.has(number)) log.records.inferCause(number, cleanUp.number);
    });
  }

  private watchRivals(journal: Journal, log: FactLog, nodes: NodeHistories, waits: WaitHistory): void {
    journal.on(linkUnbinding, ({ number, link, node, because }) => {
      for (const { node: name } of this.workers.get(journal.text(link))?.workers.lasting() ?? []) {
        if (name === journal.text(node) || !nodes.get(name).runs) continue;
        if (this.rivals.size < ENDS_MAX) this.rivals.set(number, name);
        // The second link can start before the node monitor has logged the loss of the first one's node.
        const silence = waits
          .listFor('host', journal.text(node), name)
          .findLast(({ kind }) => kind === 'silence');
        if (because === NO_RECORD)
          log.records.inferCause(number, silence?.record.causes[0]?.number ?? NO_RECORD);
      }
    });
  }
}
