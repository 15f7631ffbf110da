/** What earlier commands have computed for a scenario and a seed: the run, and the run with its fix. */
import type { AnswerCache } from '../../runner/answer-cache.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import type { Session } from '../../runner/runner.ts';
import type { MadeTrials } from '../../fixes/trials/trials.ts';
import { listHandlerModules } from '../../scenario/files/handler-modules.ts';
import type { SearchGoalName } from '../../fixes/search/goals.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { dropReport, type FurtherFindings } from '../../output/describe-run.ts';

/**
 * How far a run has been worked out: as simulated, with its blame, with the fix for itself alone, with the fix for its
 * variations too, or with the fix for its grid.
 */
export type AnswerStage = 'simulated' | 'blamed' | 'fixed_alone' | 'fixed' | 'extended';

/** A run, and what a command has found out about it so far. Its answer does not have these findings yet. */
export interface InvestigatedRun {
  readonly run: ScenarioRun;
  readonly findings: FurtherFindings;
}

const STAGES_WITH_FIX: readonly string[] = ['fixed_alone', 'fixed', 'extended'] satisfies AnswerStage[];

type AnsweredSet = Pick<PlannedSet, 'file' | 'scenario'>;

export class KnownAnswers {
  /** Without a cache, nothing is known or kept. */
  constructor(
    private readonly cache: AnswerCache | null,
    private readonly session: Session,
    /** That of every fix that is recalled or kept. */
    readonly goal: SearchGoalName,
  ) {}

  /** The run has no `report`. Null if it is not known. */
  recall(stage: AnswerStage, subject: AnsweredSet, seed: number): InvestigatedRun | null {
    const known = this.selectCache(subject)?.read(this.createKey(stage, subject, seed));
    return (known as InvestigatedRun | undefined) ?? null;
  }

  /** A run that a limit, Ctrl-C or an internal error may have cut short is not kept. */
  keep(stage: AnswerStage, subject: AnsweredSet, { run, findings }: InvestigatedRun): void {
    const { verdict, seed } = run.result;
    if (verdict === 'unknown' || this.isDisturbed) return;
    // What is left out here can only exist in the process that made the run.
    const data = { ...dropReport(run), history: undefined, resourceSeries: undefined };
    this.selectCache(subject)?.write(this.createKey(stage, subject, seed), { run: data, findings });
  }

  /** The runs behind a fix, so that a later command only has to add those for hardening. */
  recallTrials(subject: AnsweredSet, seed: number): MadeTrials {
    const known = this.selectCache(subject)?.read(this.createKey('trials', subject, seed));
    return (known as MadeTrials | undefined) ?? new Map();
  }

  keepTrials(subject: AnsweredSet, seed: number, trials: MadeTrials): void {
    if (trials.size > 0 && !this.isDisturbed)
      this.selectCache(subject)?.write(this.createKey('trials', subject, seed), trials);
  }

  private get isDisturbed(): boolean {
    return this.session.signal.aborted || this.session.brokenRuns.length > 0;
  }

  /** A scenario holds its text, its overrides and the texts of its imports. Answers quote the name of its file. */
  private createKey(stage: AnswerStage | 'trials', { file, scenario }: AnsweredSet, seed: number): unknown {
    return [stage, file, scenario, seed, STAGES_WITH_FIX.includes(stage) && this.goal];
  }

  /** The user's own code can depend on anything. */
  private selectCache({ scenario }: AnsweredSet): AnswerCache | null {
    return Object.keys(listHandlerModules(scenario)).length === 0 ? this.cache : null;
  }
}
