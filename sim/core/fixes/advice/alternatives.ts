/** Presents the changes that were tried in the user's run, as rows of a table and as remedies of its causes. */
import { tabulateTried, type TriedChange } from '../../analysis/answer/index.ts';
import type { Advice, Answer } from '../../analysis/result/answer.ts';
import type { CauseRemedies, Remedy } from '../../analysis/result/result.ts';
import { measureScorecard, summariseScorecards } from '../../analysis/verdict/index.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type Change, formatChange, toRereadOptions } from '../edits/change.ts';
import { type Edit, type Edits, formatInstruction, formatName, listChanges } from '../edits/edit.ts';
import { expandChanges } from '../edits/representatives.ts';
import { listCausesToRemedy } from '../candidates/causes-to-remedy.ts';
import { describeInstruction, findExplainedHazard } from './untested-advice.ts';
import type { ChangeWriter, Trial, Trials, TriedRun } from '../trials/trials.ts';
import type { RefusedFix } from '../safety/safety-gate.ts';

const SHOWN = { helpful: 4, useless: 5, causes: 3, remedies: 2 };

/** Formats edits as the `--set` arguments and the command that repeat them on the user's scenario. */
export function formatChanges(
  scenario: Scenario,
  { representatives, whole, command }: ChangeWriter,
  edits: Edits,
  variation: readonly Change[] = [],
  seed?: number,
): Pick<Remedy, 'set' | 'command'> {
  const tested = [...listChanges(whole?.extend(edits) ?? edits), ...variation];
  const changes = representatives === undefined ? tested : expandChanges(representatives, tested);
  return {
    set: changes.map(formatChange),
    command: command(toRereadOptions(whole?.scenario ?? scenario, changes), seed),
  };
}

export class Alternatives {
  /** The trials that helped, the advised one first. Those that extend or vary an earlier one are left out. */
  private readonly helpful: Trial[] = [];
  private readonly useless: readonly Trial[];

  constructor(
    private readonly trials: Trials,
    private readonly runner: ChangeWriter,
    private readonly advised: Trial | null,
    private readonly refused: readonly RefusedFix[],
    chosen: Trial | null,
    gains: (trial: Trial) => boolean,
  ) {
    const helps = (trial: Trial): boolean => gains(trial) && this.findObjection(trial) === '';
    const isNew = ({ edits }: Trial): boolean => {
      const targets = new Set(edits.map(({ target }) => target));
      return !this.helpful.some((row) => row.edits.every(({ target }) => targets.has(target)));
    };
    const made = trials.listMade(trials.own).toSorted((a, b) => a.edits.length - b.edits.length);
    // Other trials are only listed after an advised or chosen one. Otherwise an unchecked one would read as advice.
    this.helpful.push(...[advised, chosen].filter((trial) => trial !== null));
    for (const trial of this.helpful.length === 0 ? [] : made.filter(helps))
      if (isNew(trial)) this.helpful.push(trial);
    this.useless = made
      .filter((trial) => !helps(trial) && isNew(trial))
      .toSorted((a, b) => Number(!this.findObjection(a)) - Number(!this.findObjection(b)));
  }

  tabulate(): Pick<Answer, 'table' | 'trials'> {
    const describe = (trial: Trial, role: TriedChange['role']): TriedChange => ({
      name: formatName(trial.edits),
      set: this.describeRemedy(trial).set,
      role,
      remark: role === 'in_vain' ? this.findObjection(trial) : '',
      result: trial.run.result,
    });
    return tabulateTried(this.trials.baseline.run.result, [
      ...this.helpful
        .slice(0, SHOWN.helpful)
        .map((trial) => describe(trial, trial === this.advised ? 'advice' : 'other')),
      ...this.useless.slice(0, SHOWN.useless).map((trial) => describe(trial, 'in_vain')),
    ]);
  }

  /** Finds the first practice that helped in the user's run and is not part of the fix. */
  findSecondChoice(): Advice['second_choice'] {
    const advised = this.advised?.edits.map(({ target }) => target) ?? [];
    const isOther = ({ practice, target }: Edit): boolean =>
      practice !== undefined && !advised.includes(target);
    const trial = this.helpful.find(({ edits }) => edits.every(isOther));
    return trial && { sentence: `${formatInstruction(trial.edits)}.`, set: this.describeRemedy(trial).set };
  }

  listByCause(run: TriedRun, hasRecovery = false): readonly CauseRemedies[] {
    const { scenario } = this.trials;
    return listCausesToRemedy(run)
      .slice(0, SHOWN.causes)
      .map(({ fate, hazard, messages, sentence, place }) => {
        const removes = (trial: Trial): boolean =>
          !listCausesToRemedy(trial.run).some(
            (left) => left.fate === fate && left.hazard === hazard && 2 * left.messages >= messages,
          );
        const remedies = this.helpful.filter(removes).slice(0, SHOWN.remedies);
        return {
          cause: sentence,
          place,
          hazard,
          tried: this.trials.countTried(),
          remedies: remedies.map((trial) => this.describeRemedy(trial)),
          advice:
            remedies.length === 0 && hazard === findExplainedHazard(run)
              ? describeInstruction(scenario, run, hasRecovery)
              : '',
        };
      });
  }

  /** Returns the objection to a refused fix that the trial contains; empty if it contains none. */
  private findObjection({ edits }: Trial): string {
    const changes = new Set(listChanges(edits).map(formatChange));
    const isPart = (refusal: RefusedFix): boolean =>
      listChanges(refusal.edits).every((change) => changes.has(formatChange(change)));
    return this.refused.find(isPart)?.objection ?? '';
  }

  private describeRemedy({ edits, run: { result } }: Trial): Remedy {
    const { messages, availability, worst_clients } = result;
    return {
      change: formatName(edits),
      ...formatChanges(this.trials.scenario, this.runner, edits),
      answer: summariseScorecards([measureScorecard(result)]),
      messages,
      availability,
      worst_clients,
    };
  }
}

/** Attaches remedies to the matching cause of the whole run. Empty if it has none. */
export function attachToWholeRun(
  remedies: CauseRemedies,
  small: TriedRun,
  whole: TriedRun,
): readonly CauseRemedies[] {
  if (remedies.place === null) return [remedies];
  const { outcome, hazard, rule } = small.causes[remedies.place]!;
  const place = whole.causes.findIndex(
    (cause) => cause.outcome === outcome && cause.hazard === hazard && cause.rule === rule,
  );
  return place === -1 ? [] : [{ ...remedies, place, cause: whole.causes[place]!.sentence }];
}
