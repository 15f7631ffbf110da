/**
 * Times the stages of messages in a pilot run. For example, a message is published at 10.0000 s, routed at 10.0001 s
 * and committed at 10.0023 s. So a kill at 10.0005 s would meet it as `accepted`, before it is safe.
 */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { Journal } from '../../kernel/journal.ts';
import { autoAckedWritten } from '../../world/records/announcements.ts';
import { faultBegan, connectionLost, outageBegan, queueDown } from '../../world/records/cluster.ts';
import * as records from '../../world/records/messages.ts';
import type { HeardRecord } from '../../world/records/record.ts';
import type { MessageStage, PilotStages, StageSpan, StepImpact } from '../result/message-stage.ts';

/** A message on one part of its way, which is in `stage` since `sinceUs`. */
interface Passage {
  client: string;
  queue: number;
  readonly hosts: string[];
  stage: MessageStage;
  sinceUs: number;
  routedUs?: number;
  isReplicated?: boolean;
  /** When the consumer's node acknowledged it automatically. */
  writtenUs?: number;
  deliveredUs?: number;
}

/** No record ends the passage of a message without a confirm, so all are forgotten now and then. */
const OPEN_MAX = 50_000;

function begin(open: Map<string, Passage>, key: string, passage: Passage): void {
  if (open.set(key, passage).size > OPEN_MAX) open.clear();
}

export class StageWatch {
  /** By stage, client, queue and hop. */
  private readonly first = new Map<string, StageSpan>();
  private readonly latest = new Map<string, StageSpan>();
  private readonly impacts: StepImpact[] = [];

  /** Only follows the messages that begin a part of their way from `fromUs` on. */
  constructor(
    private readonly journal: Journal,
    private readonly fromUs: number,
  ) {
    this.watchPublishes();
    this.watchDeliveries();
    this.watchImpacts();
  }

  close(): PilotStages {
    return { first: [...this.first.values()], impacts: this.impacts };
  }

  /** Ends the stage of a passage, and begins the next. */
  private advance(passage: Passage, timeUs: number, next: MessageStage): void {
    this.note(passage, passage.stage, passage.sinceUs, timeUs);
    passage.stage = next;
    passage.sinceUs = timeUs;
  }

  /** A span replaces a shorter one with the same beginning. */
  private note(
    { client, queue, hosts }: Passage,
    stage: MessageStage,
    fromUs: number,
    untilUs: number,
    hop = 0,
  ): void {
    if (untilUs === fromUs) return;
    const key = `${stage} ${client} ${queue} ${hop}`;
    const span = { stage, client, hosts, fromUs, untilUs };
    if ((this.first.get(key)?.fromUs ?? fromUs) === fromUs) this.first.set(key, span);
    this.latest.set(key, span);
  }

  private watchPublishes(): void {
    const { journal } = this;
    const open = new Map<string, Passage>();
    journal.on(records.published, ({ timeUs, publisher, sequence, workload, node }) => {
      if (timeUs < this.fromUs) return;
      const hosts = [journal.text(node)];
      const passage = { client: journal.text(workload), queue: 0, hosts, sinceUs: timeUs };
      begin(open, `${publisher} ${sequence}`, { ...passage, stage: 'sent' });
    });
    journal.on(records.routed, ({ timeUs, publisher, sequence, queue, node }) => {
      const passage = open.get(`${publisher} ${sequence}`);
      if (passage?.stage !== 'sent') return;
      passage.queue = queue;
      passage.routedUs = timeUs;
      passage.hosts.push(journal.text(node));
      this.advance(passage, timeUs, 'accepted');
    });
    const noteSafe = (passage: Passage, timeUs: number): void => {
      this.note(passage, 'accepted', passage.routedUs!, timeUs);
      passage.stage = 'safe';
      passage.sinceUs = timeUs;
    };
    // A quorum queue stores a message when it is committed. A classic queue stores it at once, and syncs it later. So
    // does the leader of a stream, whose message is only safe once a follower has it.
    journal.on(records.copyStored, ({ timeUs, publisher, sequence, node, stage }) => {
      const passage = open.get(`${publisher} ${sequence}`);
      if (passage === undefined || passage.stage === 'sent') return;
      passage.hosts.push(journal.text(node));
      const isFirstFollower = journal.text(stage) === 'replicate' && passage.isReplicated !== true;
      if (isFirstFollower) passage.isReplicated = true;
      if (isFirstFollower || passage.stage === 'accepted') noteSafe(passage, timeUs);
    });
    journal.on(records.copyConfirmed, ({ timeUs, publisher, sequence, node }) => {
      const passage = open.get(`${publisher} ${sequence}`);
      if (passage === undefined || passage.stage === 'sent') return;
      passage.hosts.push(journal.text(node));
      noteSafe(passage, timeUs);
    });
    journal.on(records.confirmed, ({ timeUs, publisher, sequence }) => {
      const passage = open.get(`${publisher} ${sequence}`);
      if (passage?.stage === 'safe') this.advance(passage, timeUs, 'safe');
      open.delete(`${publisher} ${sequence}`);
    });
  }

  private watchDeliveries(): void {
    const { journal } = this;
    const open = new Map<string, Passage>();
    // A stream hands out messages without taking them, so their way to each reader begins when they are stored.
    const stored = new Map<string, Passage>();
    const byClient = new Map<string, Passage>();
    const watchStart = (
      type: typeof records.copyStored | typeof records.copyTaken,
      passages: Map<string, Passage>,
    ): void =>
      journal.on<HeardRecord<'message queue node'>>(type, ({ timeUs, publisher, sequence, queue, node }) => {
        const key = `${publisher} ${sequence} ${queue}`;
        if (timeUs < this.fromUs || (passages === stored && stored.has(key))) return;
        const hosts = [journal.text(node)];
        begin(passages, key, { client: '', queue, hosts, sinceUs: timeUs, stage: 'delivering' });
      });
    watchStart(records.copyStored, stored);
    watchStart(records.copyTaken, open);
    journal.on(autoAckedWritten, ({ timeUs, publisher, sequence, queue }) => {
      const passage = open.get(`${publisher} ${sequence} ${queue}`);
      if (passage !== undefined) passage.writtenUs = timeUs;
    });
    journal.on(records.delivered, ({ timeUs, publisher, sequence, queue, workload, node }) => {
      if (timeUs < this.fromUs) return;
      const key = `${publisher} ${sequence} ${queue}`;
      const taken = open.get(key) ?? stored.get(key) ?? { queue, hosts: [], sinceUs: timeUs };
      const passage: Passage = {
        ...taken,
        client: journal.text(workload),
        hosts: [...taken.hosts, journal.text(node)],
        stage: 'delivering',
        deliveredUs: timeUs,
      };
      if (open.has(key)) open.set(key, passage);
      begin(byClient, `${key} ${workload}`, passage);
      const { sinceUs, writtenUs = sinceUs } = passage;
      // A quorum queue keeps a message until the consumer's node has passed it on, so only the last hop can lose it.
      if (writtenUs > sinceUs) {
        this.note(passage, 'delivering', sinceUs, writtenUs, 1);
        passage.sinceUs = writtenUs;
      }
      this.advance(passage, timeUs, 'handling');
    });
    for (const type of [records.worked, records.acked, records.rejectSent])
      journal.on<HeardRecord<'workload message queue'>>(
        type,
        ({ timeUs, workload, publisher, sequence, queue }) => {
          const passage = byClient.get(`${publisher} ${sequence} ${queue} ${workload}`);
          if (passage?.stage === 'handling') this.advance(passage, timeUs, 'acknowledging');
          // A handler that acknowledges early goes on after its ack.
          else if (passage !== undefined && type === records.worked)
            this.note(passage, 'handling', passage.deliveredUs!, timeUs);
        },
      );
    journal.on(records.copyFinished, ({ timeUs, publisher, sequence, queue }) => {
      const key = `${publisher} ${sequence} ${queue}`;
      const passage = open.get(key);
      if (passage?.stage !== 'acknowledging') return;
      this.advance(passage, timeUs, 'acknowledging');
      open.delete(key);
    });
  }

  /** A command or a graceful stop takes effect when it first ends a connection or a queue, on each node anew. */
  private watchImpacts(): void {
    const { journal } = this;
    const stepsUs = new Map<RecordNumber, number>();
    let awaitedStepUs: number | undefined;
    journal.on(faultBegan, ({ fault, timeUs }) => {
      stepsUs.set(fault, timeUs);
      awaitedStepUs = timeUs;
    });
    journal.on(outageBegan, ({ because }) => void (awaitedStepUs = stepsUs.get(because) ?? awaitedStepUs));
    for (const type of [connectionLost, queueDown])
      journal.on<HeardRecord<'node'>>(type, ({ timeUs }) => {
        if (awaitedStepUs === undefined) return;
        this.impacts.push({ stepUs: awaitedStepUs, timeUs, latest: [...this.latest.values()] });
        awaitedStepUs = undefined;
      });
  }
}
