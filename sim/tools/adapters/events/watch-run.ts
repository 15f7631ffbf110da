/** Runs a scenario and reports what happens in it as plain events, so that callers need not know the journal. */
import type { Journal } from '../../../kernel/journal.ts';
import { queueDepth } from '../../../world/records/cluster.ts';
import type { History, OnStep } from '../../../analysis/facts/cluster/history.ts';
import type { TimelineLine } from '../../../output/report-data/format/run-report.ts';
import type { RunResult } from '../../../analysis/result/result.ts';
import { ENGINE } from '../../../runner/engine-key.ts';
import type { ProbeContext } from '../../../runner/probe.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { type WorkloadEvent, watchWorkloads } from './workload-events.ts';
import { type JournalEntry, toJournalEntry } from './journal-entries.ts';
import { type MessageStep, watchMessage } from './message-steps.ts';
import { listPeriods, type RunPeriod } from './periods.ts';
import type { RunOutcomes } from '../../../engine/scenario-run.ts';

/** Subscriptions to a run. Events arrive in chronological order and are not stored. */
export interface RunEvents {
  onWorkloadEvent(listener: (event: WorkloadEvent) => void): void;
  /** `id` is the id of a message as in results, such as `shop-17`. */
  onMessageStep(id: string, listener: (step: MessageStep) => void): void;
  onFault(listener: OnStep): void;
  /** Reports the depth of a queue after a change, at most ten times a second. */
  onQueueDepth(listener: (depth: LeaderDepth) => void): void;
  /** Reports every record, after the events that it gives rise to. */
  onJournalEntry(listener: (entry: JournalEntry) => void): void;
}

/** The depth of a queue according to its leader on `node`. */
interface LeaderDepth {
  readonly timeUs: number;
  readonly queue: string;
  readonly node: string;
  readonly ready: number;
  readonly unacknowledged: number;
}

/** What is known of a run only at its end. */
export interface WatchedRun {
  readonly result: RunResult;
  readonly outcomes: RunOutcomes;
  readonly keyEvents: readonly TimelineLine[];
  readonly periods: readonly RunPeriod[];
  /** The time of the last record, after the drain. */
  readonly endUs: number;
}

/** Simulates every single message, without fast-forward. `subscribe` is called before the first event. */
export async function watchRun(
  context: Pick<ProbeContext, typeof ENGINE>,
  scenario: Scenario,
  seed: number,
  subscribe: (events: RunEvents) => void,
): Promise<WatchedRun> {
  let endUs = 0;
  const run = await context[ENGINE].simulate(scenario, {
    seed,
    fastForward: false,
    onJournal: (journal, history) => {
      journal.onAny((_, { timeUs }) => (endUs = timeUs));
      subscribe(createRunEvents(journal, history));
    },
  });
  const nodes = scenario.nodes.map(({ name }) => name);
  return {
    result: run.result,
    outcomes: run.outcomes,
    keyEvents: run.story,
    periods: listPeriods(run.history, nodes, endUs),
    endUs,
  };
}

/** Simulates the scenario as `run` does, with fast-forward if it asks for that. */
export async function listOutcomes(
  context: Pick<ProbeContext, typeof ENGINE>,
  scenario: Scenario,
  seed: number,
): Promise<RunOutcomes> {
  return (await context[ENGINE].simulate(scenario, { seed })).outcomes;
}

function createRunEvents(journal: Journal, history: History): RunEvents {
  return {
    onWorkloadEvent: (listener) => watchWorkloads(journal, listener),
    onMessageStep: (id, listener) => watchMessage(journal, id, listener),
    onFault: (listener) => history.onStep(listener),
    onQueueDepth: (listener) =>
      journal.on(queueDepth, ({ timeUs, queue, node, ready, unacknowledged }) =>
        listener({ timeUs, queue: journal.text(queue), node: journal.text(node), ready, unacknowledged }),
      ),
    onJournalEntry: (listener) =>
      journal.onAny((type, record) => listener(toJournalEntry(journal, type, record))),
  };
}
