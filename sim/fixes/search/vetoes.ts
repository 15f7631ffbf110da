/** Lists the vetoes, which refuse changes that improve a number without fixing the problem. */
import type { BeforeAndAfter } from '../../analysis/result/claim.ts';
import type { SummedKind } from '../../analysis/result/problem-order.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { readMeasure } from '../../analysis/scorecard/claims.ts';
import { listFaults } from '../../runs/fault-lengths.ts';
import type { Scenario } from '../../scenario/model.ts';
import { losesDependency } from '../../scenario/dependency-outages.ts';
import { describeRole } from '../../scenario/workload-roles.ts';
import { hasLeak, listLinkKinds } from '../candidates/causes.ts';
import { onlyLacksDurability, TRANSIENT_QUEUES } from '../candidates/denied-features.ts';
import { addsHandlers, addsSpareHandlers, hasExcessHandlers } from '../candidates/handler-count.ts';
import {
  type Edit,
  type Edits,
  getPractice,
  isCorrection,
  isOfClients,
  mayRepeat,
  onlyContains,
  sets,
} from '../edits/edit.ts';
import { movesMessages, relabelsLoss } from '../measures/moved-messages.ts';
import { countEvaded, countJobs, LONG_OUTAGE_S } from '../measures/run-metrics.ts';
import { listShortages } from '../trials/affected.ts';
import type { TriedRun } from '../trials/trials.ts';
import { compareStep } from './compare.ts';
import { measureTotals } from './sizes.ts';
import { isOfPublisher } from '../candidates/standard-setup.ts';

export interface OfferedMove {
  readonly edit: Edit;
  /** The scenario with the steps so far, whose edits are `taken`. */
  readonly scenario: Scenario;
  readonly taken: Edits;
  /** The scenario without any step of the fix. */
  readonly asWritten: Scenario;
  /** The run that has the problem. */
  readonly run: TriedRun;
  readonly kind: SummedKind;
  /** True if a value that is the user's to choose is among the candidates. */
  readonly hasChoice: boolean;
}

interface TriedMove extends BeforeAndAfter<AnalysedResult> {
  readonly edits: Edits;
  readonly scenario: Scenario;
  /** The scenario without `edits`. */
  readonly scenarioBefore: Scenario;
  readonly kind: SummedKind;
}

interface FixVeto {
  /** What the refused change does. It names the veto in the code and its tests, and users never see it. */
  readonly name: string;
  /** Decides before any run. */
  readonly ofOffer?: (offer: OfferedMove) => boolean;
  /** Decides on the case that the change is for. */
  readonly ofRuns?: (tried: TriedMove) => boolean;
}

export const vetoes: readonly FixVeto[] = [
  {
    name: 'undoes an earlier step',
    ofOffer: ({ edit, taken }) =>
      taken.some(
        ({ target, changes, direction }) =>
          (target === edit.target || changes.some(({ path }) => path === edit.target)) &&
          !(direction === 'higher' && edit.direction === 'higher'),
      ),
  },
  {
    // A longer timeout only seems to save messages, because a write to a dead socket counts as sent.
    name: 'tunes a sound timeout to this fault',
    ofOffer: ({ edit, scenario }) =>
      listFaults(scenario).length > 0 &&
      sets(edit, 'watchdog', 'heartbeat') &&
      (edit.isAdvised === true ||
        (edit.direction === 'higher' && (edit.isSound === true || !edit.isWritten))),
  },
  {
    name: 'hides the value that makes messages fail',
    ofOffer: ({ edit, hasChoice, run }) =>
      hasChoice && onlyContains(edit) && !run.result.work.groups.some(({ poison }) => poison),
  },
  {
    // Deduplication would end a loop of redeliveries by skipping the retry, and leave what interrupts the handler.
    name: 'deduplicates against something other than duplicates',
    ofOffer: ({ edit, kind }) =>
      sets(edit, 'dedupe') && !isCorrection(edit) && kind !== 'duplicates' && kind !== 'expectations',
  },
  {
    // Once other steps are taken, a backlog mostly just sets up the incident. A first prefetch limit is still allowed.
    name: 'adds capacity only to shorten a backlog',
    ofOffer: ({ edit, kind, taken, scenario, run }) =>
      kind === 'late' &&
      getPractice(edit).addsCapacity === true &&
      !edit.replacesZero &&
      (!edit.isWritten ||
        (addsSpareHandlers(edit, scenario, run.result) && listFaults(scenario).length > 0)) &&
      taken.length > 0,
  },
  {
    name: 'only empties the queue before the fault',
    ofOffer: ({ edit, kind, scenario }) =>
      isOfClients(edit) &&
      edit.purpose === 'room' &&
      edit.direction === 'higher' &&
      !edit.replacesZero &&
      (kind === 'lost' || kind === 'duplicates') &&
      listFaults(scenario).length > 0,
  },
  {
    name: 'slows a consumer down, only so that a fault redelivers fewer messages',
    ofOffer: ({ edit, kind, scenario }) =>
      kind === 'duplicates' &&
      sets(edit, 'prefetch') &&
      edit.direction === 'lower' &&
      edit.isSound === true &&
      listFaults(scenario).length > 0,
  },
  {
    name: 'adds handlers against the outage of a fault',
    ofOffer: ({ edit, kind, scenario }) =>
      kind === 'wait' && sets(edit, 'count', 'concurrency') && listFaults(scenario).length > 0,
  },
  {
    name: 'changes how fast handlers fail while their dependency is down',
    ofOffer: ({ edit, kind, scenario }) =>
      (addsHandlers(edit) || (sets(edit, 'prefetch') && !edit.replacesZero)) &&
      (kind === 'dropped' || kind === 'parked') &&
      losesDependency(scenario, edit.entryName),
  },
  {
    name: 'requeues in a tight loop while a dependency is down',
    ofOffer: ({ edit, scenario }) =>
      sets(edit, 'requeue') && edit.changes[0]?.value === true && losesDependency(scenario, edit.entryName),
  },
  {
    name: 'only slows down the attempts on a poison message',
    ofRuns: ({ edits, before, after }) =>
      edits.every(
        (edit) =>
          sets(edit, 'retry') &&
          [before, after].every(({ work }) =>
            work.groups.some(
              ({ poison, state, consumers }) =>
                poison && state === 'waiting' && consumers.includes(edit.entryName),
            ),
          ),
      ),
  },
  {
    name: 'runs far more handlers than the service has, or than its traffic keeps busy',
    ofOffer: ({ edit, scenario, asWritten, run }) => hasExcessHandlers(edit, scenario, asWritten, run.result),
  },
  {
    name: 'permits transient queues, although their clients can declare durable ones',
    ofOffer: ({ edit, scenario }) =>
      edit.key.endsWith(`.${TRANSIENT_QUEUES}`) && onlyLacksDurability(scenario),
  },
  {
    name: 'reconnects to release the deliveries that a consumer never settles',
    ofOffer: ({ edit, kind, scenario, run }) =>
      sets(edit, 'watchdog') &&
      ((kind === 'stuck' &&
        scenario.workloads.some((each) => each.name === edit.entryName && 'leavesUnanswered' in each)) ||
        (!isOfPublisher(edit) && hasLeak(run.result))),
  },
  {
    name: 'publishes less, discards messages or acknowledges them early',
    ofRuns: ({ before, after, kind, edits, scenario, scenarioBefore }) => {
      // A correction is allowed against loss, because a second mistake may discard the messages that it saves.
      const corrects = edits.every(
        (edit) => isCorrection(edit) && edit.practice !== undefined && edit.purpose === undefined,
      );
      if (kind === 'lost' && corrects && after.work.total >= before.work.total) return false;
      const earlyAckersBefore = listAcknowledgingEarly(scenarioBefore);
      const acksEarlier = listAcknowledgingEarly(scenario).some((name) => !earlyAckersBefore.includes(name));
      const evaded = countEvaded(after, before, acksEarlier);
      return evaded > 0 && 2 * evaded >= measureTotals(before)[kind] - measureTotals(after, before)[kind];
    },
  },
  {
    name: 'only turns lost messages into unconfirmed ones',
    ofRuns: ({ before, after, kind }) => kind === 'lost' && relabelsLoss(before, after),
  },
  {
    name: 'only turns dropped messages into stuck ones',
    ofRuns: ({ before: { scorecard: before }, after: { scorecard: after }, kind, edits }) =>
      kind === 'dropped' &&
      after.stuck - before.stuck >= before.dropped - after.dropped &&
      !edits.some((edit) => isCorrection(edit) && edit.cost !== 'high'),
  },
  {
    name: 'only leaves the stuck messages to a consumer that has stopped',
    ofRuns: ({ before, after, kind }) => kind === 'stuck' && after.scorecard.stuck >= before.scorecard.stuck,
  },
  {
    name: 'only keeps up because publishing stops',
    ofRuns: ({ before, after }) => hasGrowingOutbox(after) && !hasGrowingOutbox(before),
  },
  {
    name: 'makes room for a backlog that nobody reads',
    ofRuns: ({ before, after, edits }) =>
      edits.some(({ purpose, cost }) =>
        purpose === 'room' ? cost === 'high' : purpose === 'limit' && listShortages(before).length === 0,
      ) &&
      before.work.gone === 0 &&
      countJobs(after, 'no_consumer', 'unattended') > countJobs(before, 'no_consumer', 'unattended'),
  },
  {
    // The publisher then gets no further than that message, so its later ones count as unsent instead of unconfirmed.
    name: 'repeats a publish that always closes its channel',
    ofRuns: ({ before, after, scenario, edits }) =>
      scenario.chaos.length === 0 &&
      listLinkKinds(before).includes('found_channel_closed') &&
      (after.scorecard.unconfirmed > before.scorecard.unconfirmed ||
        (mayRepeat(edits) && movesMessages(before, after))),
  },
  {
    name: 'rebuilds a cluster that fails over quickly',
    ofOffer: ({ edit, kind, run }) =>
      kind === 'wait' &&
      edit.cost === 'high' &&
      edit.purpose !== 'room' &&
      run.result.failures.length === 0 &&
      readMeasure(run.result.scorecard, 'outage') < LONG_OUTAGE_S,
  },
  {
    name: 'loses more messages',
    ofRuns: ({ before, after, kind }) =>
      // Against refusals, any further loss is vetoed: accepting more messages is not a gain if they are then dropped.
      kind === 'refused'
        ? after.work.gone > before.work.gone
        : compareStep('lost', before.work.gone, after.work.gone) > 0,
  },
];

/**
 * What the vetoes leave of a move before any run. A refused value gives way to the boldest milder one that passes.
 * Untested suggestions come through here too.
 */
export function admitMove(move: Edits, offer: Omit<OfferedMove, 'edit'>): Edits {
  const passes = (edit: Edit): boolean => !vetoes.some(({ ofOffer }) => ofOffer?.({ ...offer, edit }));
  return move.flatMap((edit) => {
    if (passes(edit)) return edit;
    const milder = (edit.milder ?? []).filter(
      (form) => form.direction === edit.direction && passes({ ...edit, ...form }),
    );
    return milder.slice(-1).map((form) => ({ ...edit, ...form, milder: milder.slice(0, -1) }));
  });
}

function listAcknowledgingEarly({ workloads }: Scenario): readonly string[] {
  return workloads
    .filter((each) => describeRole(each).intake?.ack === 'auto' || 'acksEarly' in each)
    .map(({ name }) => name);
}

function hasGrowingOutbox({ outbox_waits: waits = [] }: AnalysedResult): boolean {
  return waits.some(({ growing }) => growing);
}
