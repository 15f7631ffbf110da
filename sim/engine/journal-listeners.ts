/** What listens to the journal during a run. The stages of the analysis read these listeners when it has ended. */
import { FlowWatch } from '../analysis/facts/jobs/flows.ts';
import type { History } from '../analysis/facts/cluster/history.ts';
import { Ledger } from '../analysis/causes/ledger.ts';
import { listStandingAlarms, Timeline } from '../analysis/checks/timeline.ts';
import { listWindowEdgesUs } from '../analysis/checks/expect-series.ts';
import { NoteMoments } from '../analysis/setup-notes/moments.ts';
import type { HandlerLogLine } from '../analysis/result/result.ts';
import { fail } from '../kernel/invariant.ts';
import type { Journal } from '../kernel/journal.ts';
import type { Simulation } from '../kernel/virtual-clock.ts';
import { handlerLogged } from '../world/records/applications.ts';
import { phase } from '../world/records/cluster.ts';
import type { Scenario } from '../scenario/model.ts';
import type { RunOptions } from './scenario-run.ts';
import { renderRecord } from '../kernel/journal-text.ts';
import { listExpectBlocks } from '../scenario/queries/expect-blocks.ts';
import { RouteWatch } from '../analysis/facts/routes/route-watch.ts';
import { StageWatch } from '../analysis/facts/stage-watch.ts';

export class JournalListeners {
  readonly ledger: Ledger;
  readonly noteMoments: NoteMoments;
  readonly flows: FlowWatch;
  readonly routes: RouteWatch;
  readonly stages: StageWatch | null;
  readonly handlerLog: HandlerLogLine[] = [];
  private ofEvents: Timeline | null = null;

  constructor({ journal, random }: Simulation, scenario: Scenario, options: RunOptions) {
    const { onTraceLine, onJournal } = options;
    this.ledger = new Ledger(journal, scenario, listWindowEdgesUs(scenario.expect), random);
    this.noteMoments = new NoteMoments(journal);
    this.flows = new FlowWatch(journal, scenario);
    this.routes = new RouteWatch(journal, scenario.workloads);
    const { timesStagesFromUs } = scenario;
    this.stages = timesStagesFromUs === undefined ? null : new StageWatch(journal, timesStagesFromUs);
    const expected = listExpectBlocks(scenario.expect).flatMap(({ timeline }) =>
      timeline.map(({ event }) => event),
    );
    // The timeline begins with the first phase, when the cluster has formed. The formation of the cluster is left out,
    // besides alarms that last.
    journal.on(phase, ({ timeUs }) => {
      this.ofEvents ??= new Timeline(journal, listStandingAlarms(this.ledger.history, timeUs), expected);
    });
    journal.on(handlerLogged, ({ timeUs, workload, text }) => {
      this.handlerLog.push({
        time: timeUs / 1_000_000,
        workload: journal.text(workload),
        text: journal.text(text),
      });
    });
    if (onTraceLine !== undefined) traceJournal(journal, onTraceLine);
    onJournal?.(journal, this.ledger.history);
  }

  get history(): History {
    return this.ledger.history;
  }

  get timeline(): Timeline {
    return this.ofEvents ?? fail('the experiment had no first phase');
  }
}

/** Calls `onLine` with each new record of `journal`, line feed included. */
function traceJournal(journal: Journal, onLine: (line: string) => void): void {
  journal.onAny((type, { timeUs, slots }) =>
    onLine(`${JSON.stringify(renderRecord(type, timeUs, slots, journal))}\n`),
  );
}
