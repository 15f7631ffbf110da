/** The runs beside the user's own in which a step may earn its place. Each has a command. */
import { getOrInsert } from '../../../model/kernel/get-or-insert.ts';
import { selectStepFaults, selectFixFaults, type StagedFailure } from '../../faults/selections/fixes.ts';
import type { Judge } from '../acceptance/judge.ts';
import { STRATEGY_KEY } from '../candidates/recipes.ts';
import type { Edits } from '../edits/edit.ts';
import type { FoundFix } from '../search/search.ts';
import { chooseNode } from '../trials/affected.ts';
import { nameFailure, nameVariedFault, specifyFault } from '../trials/fault-names.ts';
import { listFailureChanges } from '../trials/other-failures.ts';
import { CASE_SEED, type TrialCase } from '../trials/trials.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';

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
    const replicates = step.some((edit) => found.completer.findPart(edit) === 'quorum_queues');
    const varied = [...judge.variations]
      .filter(([each]) => each !== own && judge.cases.includes(each))
      .map(([each, { variation }]) => ({ each, fault: nameVariedFault(variation) }));
    const moved = judge.listOtherNodes(fix).map(({ fault, real, light }) => ({
      each: judge.cases.includes(real) ? real : light,
      fault: specifyFault(fault, scenario),
    }));
    return step.some(({ key }) => key === STRATEGY_KEY)
      ? [...varied, ...this.listRaces(), ...moved, ...this.listUsual(step)]
      : [
          ...(isStandard ? this.listUsual(step) : []),
          ...varied,
          ...moved,
          ...(replicates ? this.listWithBacklog() : []),
        ];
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
    return this.stage(selectStepFaults(scenario, [...nodes]));
  }

  /** Mirrors only lose what consumers have not taken yet, and the faults of the safety gate meet a backlog. */
  private listWithBacklog(): readonly NamedCase[] {
    const { scenario, baseline } = this.judge.trials;
    const publishing = scenario.nodes
      .map(({ name }) => name)
      .filter((name) => scenario.workloads.some((each) => isOriginator(each) && each.via[0]?.name === name));
    const nodes = new Set([chooseNode(scenario, baseline.run), ...publishing.slice(0, 1)]);
    return this.stage([...nodes].flatMap((node) => selectFixFaults(scenario, scenario, node)));
  }

  private stage(failures: readonly StagedFailure[]): readonly NamedCase[] {
    const { scenario } = this.judge.trials;
    return failures.map((failure) => ({
      each: this.remember({ seed: CASE_SEED, changes: listFailureChanges(scenario, failure), isLight: true }),
      fault: nameFailure(failure),
    }));
  }

  private remember(each: TrialCase): TrialCase {
    return getOrInsert(this.known, JSON.stringify(each), () => each);
  }
}
