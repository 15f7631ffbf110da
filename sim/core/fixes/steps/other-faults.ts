/** The runs beside the user's own in which a step may earn its place. Each has a command. */
import { getOrInsert } from '../../../model/kernel/get-or-insert.ts';
import { selectStepFaults } from '../../faults/selections/fixes.ts';
import type { Judge } from '../acceptance/judge.ts';
import { STRATEGY_KEY } from '../candidates/recipes.ts';
import type { Edits } from '../edits/edit.ts';
import type { FoundFix } from '../search/search.ts';
import { chooseNode } from '../trials/affected.ts';
import { nameFailure, nameVariedFault, specifyFault } from '../trials/fault-names.ts';
import { listFailureChanges } from '../trials/other-failures.ts';
import { CASE_SEED, type TrialCase } from '../trials/trials.ts';

export interface NamedCase {
  readonly each: TrialCase;
  /** A noun phrase: `a partition of 70 s`. */
  readonly fault: string;
}

export class OtherFaults {
  /** Trials are remembered by the identity of their case. */
  private readonly known = new Map<string, TrialCase>();

  constructor(
    private readonly judge: Judge,
    private readonly found: Pick<FoundFix, 'races' | 'completer'>,
  ) {}

  /** The likeliest first. A step of the standard setup also meets the faults that it is meant for. */
  list(step: Edits, fix: Edits): readonly NamedCase[] {
    const { judge, found } = this;
    const { scenario, own } = judge.trials;
    const isStandard = step.some((edit) => found.completer.findPart(edit));
    const varied = [...judge.variations]
      .filter(([each]) => each !== own && judge.cases.includes(each))
      .map(([each, { variation }]) => ({ each, fault: nameVariedFault(variation) }));
    const moved = judge.listOtherNodes(fix).map(({ fault, real, light }) => ({
      each: judge.cases.includes(real) ? real : light,
      fault: specifyFault(fault, scenario),
    }));
    return step.some(({ key }) => key === STRATEGY_KEY)
      ? [...varied, ...this.listRaces(), ...moved, ...this.listUsual(step)]
      : [...(isStandard ? this.listUsual(step) : []), ...varied, ...moved];
  }

  private listRaces(): readonly NamedCase[] {
    const { written = [], long = [], reacting = [] } = this.found.races ?? {};
    return [...written, ...long, ...reacting].map((race) => ({
      each: this.remember(this.judge.trials.lighten(race)),
      fault: race.fault,
    }));
  }

  /** They hit the nodes of the step's clients, and that of the affected queue. */
  private listUsual(step: Edits): readonly NamedCase[] {
    const { scenario, baseline } = this.judge.trials;
    const names = scenario.nodes.map(({ name }) => name);
    const ofClients = scenario.workloads
      .filter(({ name }) => step.some(({ entryName }) => entryName === name))
      // Behind a proxy, a client may be on any node.
      .flatMap(({ via }) => names.find((name) => name === via[0]?.name) ?? names);
    const nodes = new Set([...ofClients, chooseNode(scenario, baseline.run)]);
    return selectStepFaults(scenario, [...nodes]).map((failure) => ({
      each: this.remember({ seed: CASE_SEED, changes: listFailureChanges(scenario, failure), isLight: true }),
      fault: nameFailure(failure),
    }));
  }

  private remember(each: TrialCase): TrialCase {
    return getOrInsert(this.known, JSON.stringify(each), () => each);
  }
}
