/** Runs a scenario while Prometheus scrapes its nodes. */
import { DropClock } from '../../../analysis/facts/messages/drop-clock.ts';
import type { RunResult } from '../../../analysis/result/result.ts';
import type { RecordedProblem } from '../../../analysis/problems/problem.ts';
import { collectInSteps, type Collection } from '../../../engine/metrics/collect.ts';
import type { SimulateOptions } from '../../../engine/scenario-run.ts';
import { OpenRun } from '../../../engine/run-to-verdict.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { requireHeap } from '../../../engine/heap-check.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';
import { createNarrator } from '../../../output/narrate-run.ts';
import { readPackageVersion } from '../../../engine/package.ts';

export interface ClosedRun {
  readonly result: RunResult;
  readonly problems: readonly RecordedProblem[];
  readonly drops: Pick<DropClock, 'findSpan'>;
}

/** A run whose nodes are scraped at an interval. Scrapes do not change the run, and it is never fast-forwarded. */
export class MonitoredRun {
  private readonly run: OpenRun<ScenarioRun>;
  private dropClock: DropClock | undefined;

  /** Forms the cluster. Throws ScenarioError if it cannot form. */
  constructor(scenario: Scenario, options: Pick<SimulateOptions, 'seed' | 'onProgress'>) {
    requireHeap(scenario);
    this.run = new OpenRun(createNarrator(readPackageVersion()), scenario, {
      ...options,
      countsMetrics: true,
      onJournal: (journal) => {
        this.dropClock = new DropClock(journal);
      },
    });
  }

  /** The time at which the run ends, unless a later step moves the end. */
  get plannedEndUs(): number {
    return this.run.experiment.plannedEndUs;
  }

  /** Runs until everything has settled. Pauses after each slice of the run, so that the caller can handle signals. */
  scrape(collection: Collection): Generator<void, void> {
    return collectInSteps(this.run.experiment, collection);
  }

  /** Ends the run and judges it. `drops` knows when queues dropped messages, and when messages were unroutable. */
  close(): ClosedRun {
    const { result, problems } = this.run.close();
    return { result, problems, drops: this.dropClock! };
  }
}
