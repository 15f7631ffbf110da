/** Tracks what a queue did after it lost a replica or a consumer, such as adding a mirror in its place. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { consumerKept, mirrorAdded, replicaEnded } from '../../../world/records/cluster.ts';
import type { LoggedRecord, RecordLog } from './record-log.ts';
import { type Span, Spans } from './spans.ts';

const KEPT_MAX = 100;

interface MirrorStart extends Span {
  readonly node: string;
  /** The end of the replica that the mirror replaces; null if it is an additional one. */
  readonly replaces: LoggedRecord | null;
}

/** A policy no longer wanted the replica on this node. The span ends when the node gets a mirror again. */
interface ReplicaDrop extends Span {
  readonly node: string;
  readonly record: LoggedRecord;
}

interface KeptConsumer extends Span {
  readonly record: LoggedRecord;
}

export class Vacancies {
  private readonly mirrorStarts = new Map<string, Spans<MirrorStart>>();
  private readonly drops = new Map<string, Spans<ReplicaDrop>>();
  private readonly keptConsumers = new Map<string, Spans<KeptConsumer>>();

  constructor(journal: Journal, records: RecordLog) {
    /** By queue and node: the ends of replicas that no mirror has replaced yet. */
    const open = new Map<number, Map<number, LoggedRecord>>();
    journal.on(replicaEnded, ({ number, timeUs, queue, node, kind }) => {
      if (journal.text(kind) === 'dropped') {
        const drop = {
          node: journal.text(node),
          record: records.get(number)!,
          fromUs: timeUs,
          untilUs: Infinity,
        };
        getOrInsert(this.drops, journal.text(queue), () => new Spans<ReplicaDrop>(KEPT_MAX)).begin(drop);
      }
      getOrInsert(open, queue, () => new Map<number, LoggedRecord>()).set(node, records.get(number)!);
    });
    journal.on(mirrorAdded, ({ timeUs, queue, node }) => {
      const drop = this.findDrop(journal.text(queue), journal.text(node), timeUs);
      if (drop !== undefined) drop.untilUs = timeUs;
      const ends = open.get(queue) ?? new Map<number, LoggedRecord>();
      const former = ends.has(node) ? node : ([...ends.keys()].at(-1) ?? node);
      const start = {
        node: journal.text(node),
        replaces: ends.get(former) ?? null,
        fromUs: timeUs,
        untilUs: timeUs,
      };
      ends.delete(former);
      getOrInsert(this.mirrorStarts, journal.text(queue), () => new Spans<MirrorStart>(KEPT_MAX)).begin(
        start,
      );
    });
    journal.on(consumerKept, ({ number, timeUs, queue, durationUs }) => {
      const kept = { record: records.get(number)!, fromUs: timeUs, untilUs: timeUs + durationUs };
      getOrInsert(this.keptConsumers, journal.text(queue), () => new Spans<KeptConsumer>(KEPT_MAX)).begin(
        kept,
      );
    });
  }

  findDrop(queue: string, node: string, timeUs: number): ReplicaDrop | undefined {
    return this.drops
      .get(queue)
      ?.at(timeUs)
      .find((each) => each.node === node);
  }

  findMirrorStart(queue: string, node: string, untilUs: number): MirrorStart | undefined {
    return this.mirrorStarts.get(queue)?.all.findLast((each) => each.node === node && each.fromUs <= untilUs);
  }

  /** The periods for which the queue would wait for its single active consumer on a lost node. */
  listKeptConsumers(queue: string): readonly KeptConsumer[] {
    return this.keptConsumers.get(queue)?.all ?? [];
  }
}
