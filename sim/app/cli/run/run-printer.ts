/** Prints the results of `run`: each set of runs as it ends, then the overall answer. */
import type { SweepReport } from '../../../analysis/sweep/sweep.ts';
import type { RunResult } from '../../../analysis/result/result.ts';
import { describePassedCheck } from '../../../commands/run/documents/pass.ts';
import { toPrintable } from '../../../text/printable.ts';
import { flatten, group, paragraph, pointToMore } from '../../../output/document/blocks.ts';
import { describeOtherLengths } from '../../../output/document/first-screen.ts';
import type { BrokenRun } from '../../../runner/runner.ts';
import {
  describeAcceptingLines,
  formatFailure,
  omitRepetitions,
} from '../../../commands/run/documents/failures.ts';
import {
  buildRunDocument,
  describeRunHead,
  describeRunRecovery,
  describeRunWhy,
} from '../../../commands/run/documents/run.ts';
import { describeRunbook } from '../../../commands/run/documents/runbook.ts';
import {
  describeRunInShort,
  describeSeeds,
  describeSet,
  formatTotals,
} from '../../../commands/run/documents/sets.ts';
import { describeSurvival } from '../../../commands/run/documents/survival.ts';
import type { RunPlan } from '../../../commands/run/plan.ts';
import type { RunListener } from '../../../commands/run/run-sets.ts';
import { SeedSet } from '../../../commands/run/seed-set.ts';
import { listKeyedSetNames } from '../../../commands/run/set-names.ts';
import { rulesHook } from '../../shared/rules-hook.ts';
import { WorstRuns } from '../../../commands/run/worst-runs.ts';
import { printScenarioError, type ScenarioError } from '../../../scenario/problem.ts';
import type { CommandContext } from '../command.ts';
import { describeDefect } from '../../shared/errors.ts';
import { type Terminal, wantsColour } from '../terminal.ts';
import { printLeftOut } from '../left-out.ts';
import { print } from '../presenter.ts';
import { printErr, printOut } from '../print-blocks.ts';
import {
  printHeapNotice,
  printLongRunNotice,
  printValidationWarnings,
  collectSpeedHints,
} from './long-run-notice.ts';
import { formatCommand, type RunCommandOptions } from './run-options.ts';
import { writeResult } from '../../../output/document/json/write-result.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';
import { describeRun } from '../../../output/describe-run.ts';
import { describeWrittenFault } from '../../../runs/fault-lengths.ts';

export class RunPrinter {
  /** For the progress line, by the name of the scenario. */
  speedHints: ReadonlyMap<string, string> = new Map();
  private readonly terminal: Terminal;
  private plan: RunPlan = {
    files: [],
    sets: [],
    total: 0,
    isSweep: false,
    isComparison: false,
    extraSeeds: 0,
    runbook: null,
    rerun: () => '',
  };
  private names: readonly string[] = [];
  private isHeadPrinted = false;
  private isWhyPrinted = false;
  private isRecoveryPrinted = false;
  private isSummaryPrinted = false;
  private readonly statedGuesses = new Set<string>();

  constructor(
    private readonly options: RunCommandOptions,
    private readonly context: CommandContext,
  ) {
    this.terminal = context.terminal;
  }

  readonly listener: RunListener = {
    showsFix: ({ plan }, verdict) => {
      const { json, quiet, report, patch } = this.options;
      const isWritten = report !== null || patch !== null;
      return plan.seeds > 1 ? !json && !quiet : !quiet || json || isWritten || verdict !== 'passed';
    },
    onFirstRun: (set, run) => this.printHead(set, run),
    onSearchForFix: (_, run) => this.printWhy(run),
    onRecovery: (plan, { result }) => {
      if (!this.isHeadPrinted) return;
      printOut(this.terminal, describeRunRecovery(plan, result), { continues: true });
      this.isRecoveryPrinted = true;
    },
    onVaryFaults: (sweep) => this.printEarly(sweep),
    onRefused: (error) => this.printError(error),
    onSet: (set) => this.printSet(set),
  };

  readonly onResult = (result: RunResult): void => {
    if (this.options.json)
      this.terminal.out(`${JSON.stringify(writeResult(result, this.options.details))}\n`);
    else if (this.plan.total === 1 && !this.options.quiet)
      for (const { time, workload, text } of result.handler_log ?? [])
        this.terminal.err(`${toPrintable(`[${time.toFixed(3)} s ${workload}] ${text}`)}\n`);
  };

  start(plan: RunPlan): void {
    const { request, quiet } = this.options;
    this.plan = plan;
    this.names = listKeyedSetNames(plan.sets);
    if (plan.runbook !== null) printErr(this.terminal, describeRunbook(request.runbook ?? '', plan.runbook));
    for (const loaded of plan.files) if ('error' in loaded) this.printError(loaded.error);
    printHeapNotice(plan, this.terminal);
    if (quiet) return;
    printValidationWarnings(plan, this.terminal);
    printLeftOut(plan.files, this.terminal);
    printLongRunNotice(plan, this.terminal);
    this.speedHints = collectSpeedHints(plan);
  }

  internalError({ error, rerun }: BrokenRun): void {
    this.terminal.err(describeDefect(error, rerun?.() ?? null, this.context.debug, this.terminal.paintErr));
  }

  async end(sweep: SweepReport | null): Promise<void> {
    const { json, quiet, form } = this.options;
    if (json) return;
    // The answer of one run, or of all together, has these lines itself.
    if (form === null && (quiet || (this.plan.total > 1 && !this.hasOneAnswer)))
      printOut(
        this.terminal,
        describeAcceptingLines(this.plan.sets.filter(({ survival }) => survival === null)),
      );
    if (quiet) return;
    if (!this.isSummaryPrinted) return this.printSummary(this.plan.sets, this.hasOneAnswer ? sweep : null);
    const { details, report } = this.options;
    const blocks = flatten(
      describeOtherLengths({ variations: sweep?.variations ?? [], do_this: null }),
      report === null && pointToMore(null, formatCommand(this.options)),
    );
    printOut(this.terminal, blocks, { details, continues: true });
  }

  /** Prints the grids of `survives`. Where stdout is for a program, only their failures are printed, on stderr. */
  printSurvival(): void {
    const { json, quiet, form } = this.options;
    const sets = this.plan.sets.filter(({ survival }) => survival !== null);
    const isForPeople = !json && form === null;
    for (const set of sets) {
      if ((quiet || !isForPeople) && set.survival!.verdict === 'passed') continue;
      const blocks = describeSurvival(
        set,
        (seed, fault) => this.plan.rerun(set, seed, undefined, fault),
        this.repeatsGuesses(set),
      );
      (isForPeople ? printOut : printErr)(this.terminal, blocks);
    }
    if (isForPeople && sets.length > 0)
      printOut(this.terminal, describeAcceptingLines(sets), { continues: true });
  }

  /** True if an earlier block or the overall answer has the set's `Assumed`. Otherwise, the caller has to print it. */
  private repeatsGuesses({ plan }: SeedSet): boolean {
    const { json, quiet, form } = this.options;
    if (!json && form !== null) return false;
    if (!json && !quiet && this.hasOneAnswer) return true;
    const key = JSON.stringify([plan.file, plan.scenario.assumed]);
    const isStated = this.statedGuesses.has(key);
    this.statedGuesses.add(key);
    return isStated;
  }

  private omitRepeatedGuesses(set: SeedSet, run: ScenarioRun): ScenarioRun {
    return this.repeatsGuesses(set) ? describeRun(run, { omitsAssumed: true }) : run;
  }

  /** Prints the answer of the seeds, so that the user can read it while other fault lengths are tried. */
  private async printEarly(sweep: SweepReport): Promise<void> {
    const { json, quiet, form } = this.options;
    if (json || quiet || form !== null || sweep.cells[0]!.runs === 0) return;
    this.isSummaryPrinted = true;
    await this.printSummary(this.plan.sets, sweep);
  }

  /** True if the runs are answered together. `--answer` gives programs an answer for each run of one seed. */
  private get hasOneAnswer(): boolean {
    return this.plan.isSweep || (this.plan.isComparison && this.options.form === null);
  }

  /** Prints the answer of the runs that finished before Ctrl-C. */
  async interrupted(): Promise<void> {
    const { sets, rerun } = this.plan;
    const started = sets.filter(({ ended }) => ended > 0);
    if (this.options.json || this.isSummaryPrinted || started.length === 0) return;
    for (const set of started) if (set.ended < set.size) this.printSet(set);
    if (!this.hasOneAnswer) return this.printSummary(started, null);
    const { measureSweep } = await import('../../../commands/run/measure-sweep.ts');
    const { buildSweepReport } = await import('../../../commands/run/sweep-report.ts');
    const { measureInterruption } = await import('../../../commands/run/missing-runs.ts');
    const measured = measureSweep(started, new WorstRuns(0), rerun, await rulesHook.loadRules!());
    const objection = measureInterruption(sets);
    await this.printSummary(started, buildSweepReport(measured, started, { objection }));
  }

  private printError(error: ScenarioError): void {
    this.terminal.err(printScenarioError(error, { colour: wantsColour(this.terminal.paintErr) }));
  }

  /** Prints the verdict and the lanes of the only run, so that the user can read them during the reruns. */
  private printHead({ plan, hasOwnExpectations }: SeedSet, run: ScenarioRun): void {
    const { kind, json, quiet, form } = this.options;
    if (kind !== 'run' || json || quiet || form !== null) return;
    const alone = new SeedSet(plan, hasOwnExpectations);
    alone.add(run);
    const acceptance = describeAcceptingLines([alone]);
    printOut(this.terminal, describeRunHead(run.result, plan.file, alone.setFailures(), acceptance));
    this.isHeadPrinted = true;
  }

  /** Prints the cause below them, so that the user can read it while fixes are tested. */
  private printWhy({ result }: ScenarioRun): void {
    if (!this.isHeadPrinted) return;
    printOut(this.terminal, describeRunWhy(result), { continues: true });
    this.isWhyPrinted = true;
  }

  private printSet(set: SeedSet): void {
    const { json, quiet, form, details } = this.options;
    const { plan, shownRun: run } = set;
    if (json) {
      for (const failure of set.setFailures())
        this.terminal.err(`${toPrintable(plan.file)}:${failure.line}  ${formatFailure(failure)}\n`);
      return;
    }
    if (run === null || (quiet && set.verdict() === 'passed')) return;
    const isPartOfSummary = this.hasOneAnswer && !quiet;
    if (isPartOfSummary && (form !== null || !details)) return;
    const { sets } = this.plan;
    const rerun = (seed: number): string => this.plan.rerun(set, seed);
    const isAlone = sets.length === 1;
    if (form === null && plan.seeds > 1)
      printOut(this.terminal, isAlone && !quiet ? describeSeeds(set, rerun) : describeSet(set, sets, rerun));
    else if (form === null && (quiet || (!isAlone && !details)))
      printOut(
        this.terminal,
        describeRunInShort(
          set,
          this.omitRepeatedGuesses(set, run).result,
          this.names[sets.indexOf(set)]!,
          rerun,
          quiet,
        ),
      );
    else if (form === null || !this.plan.isComparison) this.printRun(set, run);
    else
      this.printRun(
        set,
        describeRun(run, { writtenFault: { fault: describeWrittenFault(set.plan.scenario) } }),
      );
  }

  private printRun(set: SeedSet, run: ScenarioRun): void {
    const { scenario: about, failures, seed } = run.result;
    const { report, patch, picture, trace, quiet } = this.options;
    const isOnlyRun = this.plan.total === 1 && !quiet;
    const document = buildRunDocument(this.omitRepeatedGuesses(set, run), {
      file: set.plan.file,
      rerun: this.plan.rerun(set, seed),
      setFailures: set.setFailures(),
      notJudged: set.notJudged(),
      writesFiles: (report ?? patch ?? picture ?? trace) !== null,
      omitsHead: this.isHeadPrinted,
      omitsWhy: this.isWhyPrinted,
      omitsRecovery: this.isRecoveryPrinted,
      acceptance: isOnlyRun && describeAcceptingLines([set]),
      pass: isOnlyRun && describePassedCheck(set),
    });
    const sheet = {
      about,
      answer: run.result,
      failures: omitRepetitions([...failures, ...set.setFailures()]).map(formatFailure),
    };
    print(
      { data: [], document, sheet, rest: this.isHeadPrinted ? document.blocks : undefined },
      this.options,
      this.terminal,
    );
  }

  private async printSummary(sets: readonly SeedSet[], sweep: SweepReport | null): Promise<void> {
    const { form, details, report } = this.options;
    if (sweep?.cells.every(({ runs }) => runs === 0) === true) return;
    const notRun = this.plan.sets.length - sets.length;
    const totals = group(paragraph(`${formatTotals(sets)}${notRun === 0 ? '' : `; ${notRun} not run`}`));
    const hasTotals = sets.length > 1 && form === null && (sweep === null || (details && this.plan.isSweep));
    if (sweep === null) return printOut(this.terminal, hasTotals && totals, { continues: true });
    const { describeSweep } = await import('../../../commands/run/documents/sweep.ts');
    const document = describeSweep(sweep, {
      sets,
      rerun: formatCommand(this.options),
      rerunSeed: this.plan.rerun,
      defersMore: report !== null || this.isSummaryPrinted,
    });
    const failures = sets.flatMap((set) => [
      ...set.failing.flatMap((each) => omitRepetitions(each.failures)),
      ...set.setFailures(),
    ]);
    const sheet = {
      about: document.title,
      answer: sweep.answer,
      failures: [...new Set(failures.map(formatFailure))],
    };
    print(
      { data: [], document, sheet, rest: [hasTotals && totals, document.blocks] },
      this.options,
      this.terminal,
    );
  }
}
