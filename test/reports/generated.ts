/**
 * Makes reports about runs of any size without a simulation. It writes the records of a mirrored queue with three
 * replicas directly into a journal.
 */
import { logSteps } from '../../sim/output/report-data/steps/lives.ts';
import { EventLog } from '../../sim/output/report-data/run-report-builder.ts';
import { buildMessageFlow } from '../../sim/output/report-data/steps/message-flow.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { Journal } from '../../sim/kernel/journal.ts';
import * as cluster from '../../sim/world/records/cluster.ts';
import { NO_RECORD, type TextId } from '../../sim/kernel/record-values.ts';
import {
  recordAcked,
  recordConfirmed,
  recordCopyFinished,
  recordCopyStored,
  recordCopyTaken,
  recordDelivered,
  recordPublished,
  recordRouted,
} from '../../sim/world/records/message-path.ts';
import { sampleReport } from './sample.ts';

const STEPS = 10;
const EVERY_US = 1_000;

/**
 * A report with about this many events: a message of `shop` every millisecond, with ten steps each, and an event of
 * the cluster for every thousand events.
 */
export function generatedReport(events: number): RunReport {
  const clock = { nowUs: 0 };
  const journal = new Journal(clock);
  const log = logSteps(journal);
  const eventLog = new EventLog(journal);
  const name = <Text extends string>(text: Text): TextId<Text> => journal.intern(text);
  const [shop, depot, q] = [name('shop'), name('depot'), name('ha.q')];
  const [one, two, three] = [name('rabbit1'), name('rabbit2'), name('rabbit3')];
  const [leader, mirror, publish, gm] = [name('leader'), name('mirror'), name('publish'), name('gm')];
  const reason = name('net_tick_timeout');
  journal.record(cluster.phase, { phase: 'workload' });
  const count = Math.floor(events / STEPS);
  // The steps of different messages are mixed, as in a real run: while some messages begin, others are at their
  // second half.
  for (let tick = 1; tick <= count + 50; tick += 1) {
    clock.nowUs = tick * EVERY_US;
    if (tick % 100 === 0)
      journal.record(cluster.nodedown, { node: two, peer: three, reason, because: NO_RECORD });
    if (tick <= count) {
      const message = { publisher: shop, sequence: tick };
      recordPublished(journal, shop, tick, one, 1);
      recordRouted(journal, message, q, one);
      clock.nowUs += 100 + (tick % 7);
      recordCopyStored(journal, message, q, one, leader, publish, name(''));
      clock.nowUs += 40 + (tick % 13);
      recordCopyStored(journal, message, q, two, mirror, gm, name(''));
      recordCopyStored(journal, message, q, three, mirror, gm, name(''));
      recordConfirmed(journal, shop, tick, one);
    }
    const old = { publisher: shop, sequence: tick - 50 };
    if (old.sequence < 1) continue;
    recordCopyTaken(journal, old, q, one, false, false);
    recordDelivered(journal, depot, old, q, three, false);
    recordAcked(journal, depot, old, q);
    recordCopyFinished(journal, old, q, one);
  }
  const sample = sampleReport();
  log.sample(() => false);
  const flow = buildMessageFlow({
    journal,
    log,
    publisherName: (number) => journal.text(number),
    groups: [],
  });
  return {
    ...sample,
    endUs: clock.nowUs + 1,
    messageLives: [],
    messageLivesTotal: 0,
    flow,
    events: eventLog.take(),
  };
}
