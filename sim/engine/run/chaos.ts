/**
 * Chaos puts the rows of `chaos` on the clock. A row with `at` happens at its time; rows of the same time happen in
 * file order. A row with `after` waits for its event, from the moment when the step before it has first happened. A
 * nemesis becomes the steps that it draws. The journal records the beginning and the end of every step.
 */
import type { Journal } from '../../kernel/journal.ts';
import { Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import * as records from '../../world/records/cluster.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { type RoleProblem, RoleResolver } from './role-resolver.ts';
import { drawNemesis, type NemesisStep } from '../../scenario/chaos/nemesis.ts';
import { listOccurrences } from '../../scenario/chaos/repeats.ts';
import type { ChaosRow, EventPattern, PerformedStep } from '../../scenario/chaos/row-model.ts';
import type { ChaosTarget, CommandLine } from '../../scenario/chaos/target.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { describeStep } from '../../scenario/chaos/step-text.ts';
import type { Scenario } from '../../scenario/model.ts';
import { maskPasswords } from '../../scenario/redaction/passwords.ts';
import { isTrigger } from '../../scenario/events/event-table.ts';
import { matchesField, watchEvent } from '../../scenario/watch-event.ts';
import { type StepReport, TOOK_EFFECT, toNoEffect } from '../../world/records/step-report.ts';

export interface ChaosListener {
  /** Notifies the listener that a fault or step lasts until `timeUs`, counted from the start of the scenario. */
  busyUntil(timeUs: number): void;
  /** Announces a step whose time the scenario does not state. */
  stepAt?(timeUs: number): void;
}

/** A step that the nemesis drew, for the report. */
export interface DrawnStep extends NemesisStep {
  readonly line: number;
}

/** A step that did not run, because no node had its role, or two did. */
export interface SkippedStep extends RoleProblem {
  readonly row: ChaosRow;
  readonly timeUs: number;
}

export class Chaos {
  readonly drawn: DrawnStep[] = [];
  /** All steps so far, each with what has become of it. */
  readonly steps: PerformedStep[] = [];
  /** The command lines of all steps so far, also of drawn steps and of steps by hand. */
  readonly commandLines: CommandLine[] = [];
  /** The rows that have happened, by the number of their step in the history. The rows are those of `namedRows`. */
  readonly rowsOfSteps = new Map<RecordNumber, ChaosRow>();
  private readonly journal: Journal;
  private readonly nodes: readonly string[];
  private readonly originUs: number;
  private readonly rows: readonly ChaosRow[];
  private readonly unmet = new Set<ChaosRow>();
  private readonly skipped = new Map<ChaosRow, SkippedStep>();
  /** Rows with roles, with the nodes that they found. */
  private readonly named = new Map<ChaosRow, ChaosRow>();
  private readonly roles: RoleResolver;
  /** Names the random stream of each nemesis, so that neither layout nor other steps change what it draws. */
  private nemesesBegun = 0;
  private isOver = false;

  /** Puts the rows on the clock. Time 0 of the scenario is now. */
  constructor(
    private readonly simulation: Simulation,
    private readonly target: ChaosTarget,
    { nodes, chaos: rows }: Pick<Scenario, 'nodes' | 'chaos'>,
    private readonly listener: ChaosListener,
    private readonly operator?: { postpone(timeUs: number, action: () => void): boolean },
  ) {
    this.journal = simulation.journal;
    for (const type of [records.faultBegan, records.operator]) this.journal.maskTexts(type, maskPasswords);
    this.roles = new RoleResolver(this.journal, target, simulation);
    this.nodes = nodes.map(({ name }) => name);
    this.originUs = simulation.nowUs;
    this.rows = rows;
    for (const row of rows) {
      const { when } = row;
      if (when.kind === 'at') this.after(when.atUs, () => this.atItsTurn(row));
      else if (row.repetition === undefined) this.unmet.add(row);
    }
    this.arm(rows[0]);
  }

  /** Ends the chaos when the workloads are closed: no later row or event does anything to the cluster. */
  end(): void {
    this.isOver = true;
  }

  /** Why a step could not run now; null if it can. */
  findProblem(action: ChaosAction): RoleProblem | null {
    const resolved = this.roles.resolve(action);
    return 'action' in resolved ? null : resolved;
  }

  /** Performs a step now, by hand. */
  step(row: ChaosRow): void {
    if (!this.isOver) this.begin(row);
  }

  /** All rows but the skipped ones. Rows that have happened name their nodes, in place of roles. */
  namedRows(): readonly ChaosRow[] {
    return this.rows.filter((row) => !this.skipped.has(row)).map((row) => this.named.get(row) ?? row);
  }

  skippedSteps(): readonly SkippedStep[] {
    return [...this.skipped.values()];
  }

  /** Rows with `after` whose event has not happened. */
  unmetRows(): ChaosRow[] {
    return [...this.unmet];
  }

  private get nowUs(): number {
    return this.simulation.nowUs - this.originUs;
  }

  private after(delayUs: number, action: () => void): void {
    if (this.operator?.postpone(this.nowUs + delayUs, action) !== true)
      this.simulation.after(delayUs, Priority.world, action);
  }

  /** Starts to wait for the event of a row with `after`. Other rows need no waiting. */
  private arm(row: ChaosRow | undefined): void {
    if (row === undefined || row.when.kind !== 'after') return;
    const { when } = row;
    onFirstEvent(this.journal, when.event, () => {
      if (this.isOver) return;
      this.unmet.delete(row);
      for (const each of listOccurrences(row, this.rows)) {
        const { plusUs } = each.when as typeof when;
        this.listener.stepAt?.(this.nowUs + plusUs);
        this.listener.busyUntil(this.nowUs + plusUs + (each.forUs ?? 0));
        this.simulation.after(plusUs, Priority.world, () => this.happen(each));
      }
    });
  }

  /**
   * Lets a row happen after all faults that end in the same microsecond. Otherwise the end of an old fault could end a
   * new fault of the same kind.
   */
  private atItsTurn(row: ChaosRow): void {
    this.simulation.after(0, Priority.world, () => this.happen(row));
  }

  private happen(row: ChaosRow): void {
    const problem = this.findProblem(row.action);
    if (problem?.waitsFor !== undefined) {
      // The step counts as skipped unless the client connects.
      this.skipped.set(row, { ...problem, row, timeUs: this.nowUs });
      const event = { event: 'connection_opened', fields: { workload: problem.waitsFor } } as const;
      onFirstEvent(this.journal, event, () => {
        if (this.isOver) return;
        this.skipped.delete(row);
        if (row.forUs !== null) this.listener.busyUntil(this.nowUs + row.forUs);
        this.atItsTurn(row);
      });
      return;
    }
    // The next row waits from here on, so that events which this row causes at once count for the next row too.
    if (row.repetition === undefined)
      this.arm(this.rows[this.rows.indexOf(row) + listOccurrences(row, this.rows).length]);
    const begun = this.begin(row);
    if (begun === null) return;
    const named = begun.action === row.action ? row : { ...row, action: begun.action };
    if (named !== row) this.named.set(row, named);
    this.rowsOfSteps.set(begun.step, named);
  }

  /** Returns the number of the step, and its action without roles. Null for a nemesis, and if the step is skipped. */
  private begin(row: ChaosRow): { readonly step: RecordNumber; readonly action: ChaosAction } | null {
    const { forUs } = row;
    if (row.action.verb === 'nemesis') {
      this.unleash(row.action, row);
      return null;
    }
    const resolved = this.roles.resolve(row.action);
    if (!('action' in resolved)) {
      this.skipped.set(row, { ...resolved, row, timeUs: this.nowUs });
      return null;
    }
    resolved.commit(forUs);
    const { action } = resolved;
    const ending = forUs === null ? undefined : getVerb(action).endWith?.(action);
    return { step: this.perform(action, forUs, ending ?? null, row), action };
  }

  private unleash(nemesis: ChaosAction<'nemesis'>, row: ChaosRow): void {
    const { line } = row;
    this.nemesesBegun += 1;
    const random = this.simulation.random.stream(`nemesis/${row.randomStream ?? this.nemesesBegun}`);
    const steps = drawNemesis(nemesis, this.nowUs, this.nodes, random);
    if (steps.length === 0) {
      const isDue = this.nowUs + nemesis.everyUs < nemesis.untilUs;
      const report = this.addStep(NO_RECORD, row, nemesis);
      report(toNoEffect(isDue ? 'its faults need two nodes' : 'no fault was due before "until"'));
    }
    for (const step of steps) {
      this.drawn.push({ ...step, line });
      this.listener.stepAt?.(step.atUs);
      this.listener.busyUntil(step.atUs + step.forUs);
      this.simulation.after(step.atUs - this.nowUs, Priority.world, () =>
        this.perform(step.action, step.forUs, step.ending, row),
      );
    }
  }

  /** Lists a step, and returns the function by which it reports. */
  private addStep(number: RecordNumber, row: ChaosRow, action: ChaosAction): (report: StepReport) => void {
    const step = { number, row, action, timeUs: this.nowUs, report: TOOK_EFFECT, reportedUs: this.nowUs };
    this.steps.push(step);
    return (report) => {
      step.report = report;
      step.reportedUs = this.nowUs;
    };
  }

  /** Performs a step, and returns its number. */
  private perform(
    action: ChaosAction,
    forUs: number | null,
    ending: ChaosAction | null,
    row: ChaosRow,
  ): RecordNumber {
    const line = row.action.verb === 'nemesis' ? -row.line : row.line;
    if ('words' in action) this.commandLines.push(action);
    const text = describeStep(action, forUs);
    // The number of a step is the number of its record in the journal.
    const because = this.journal.nextRecord;
    this.journal.announce(records.stepLocated, { line });
    this.journal.record(records.faultBegan, { fault: because, label: text.began });
    const end = ending === null ? text.ended : describeStep(ending, null).began;
    let isOver = false;
    const ended = (): void => {
      if (isOver) return;
      isOver = true;
      this.journal.record(records.faultEnded, { fault: because, label: end });
    };
    const { simulation, target } = this;
    const verb = getVerb(action);
    const prolong = (remainingUs: number): void => this.listener.busyUntil(this.nowUs + remainingUs);
    const step = { because, ended, prolong, report: this.addStep(because, row, action) };
    const durationUs = verb.durationUs?.(action);
    if (durationUs !== undefined) prolong(durationUs);
    simulation.runCausedBy(because, () => {
      const lasting = verb.begin(action, target, step);
      const end = (): void => {
        if (ending === null) lasting?.end();
        else {
          getVerb(ending).begin(ending, target, { ...step, ended: () => {}, report: () => {} });
          ended();
        }
      };
      if (lasting === null && ending === null) ended();
      else if (forUs !== null) this.after(forUs, simulation.continued(end));
    });
    return because;
  }
}

/** Calls `happened` once, at the next event that fits the pattern, while its record is being written. */
function onFirstEvent(journal: Journal, { event, fields }: EventPattern, happened: () => void): void {
  // Validation has warned of such a step, and the run reports that it never started.
  if (!isTrigger(event)) return;
  const expected = Object.entries(fields);
  let isWaiting = true;
  watchEvent(journal, event, (_timeUs, values) => {
    if (!isWaiting || !expected.every(([name, value]) => matchesField(value, values[name]))) return;
    isWaiting = false;
    happened();
  });
}
