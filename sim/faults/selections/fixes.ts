/** The other faults in which hardening runs a fix. They are short, because each step meets all of them. */
import { SECOND_US } from '../../time.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Data } from '../../scenario/text/document.ts';
import { computeDetectionUs, crashConsumers, hangConsumers, killNode, powerOffNode } from '../catalog.ts';
import { type Fault, lasting } from '../fault.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';

export interface StagedFailure {
  /** A noun phrase: `a lost disk`. */
  readonly name: string;
  /** Present if `name` cannot open a sentence: `mq1 isolated`. */
  readonly beginsWithNode?: true;
  /** Without "short" or "long", for where the length follows. */
  readonly plainName?: string;
  readonly listSteps: (scenario: Scenario) => readonly Data[];
  readonly publishUntilS: number;
  /** Consumers start only then, so that the failure meets a backlog. */
  readonly overS: number;
  /** Absent if it has no length. */
  readonly lastsS?: number;
}

const BEGIN_S = 6;
/** For a node to stop, stay down, boot and synchronise. */
const RESTART_S = 15;
const PAUSE_US = 5 * SECOND_US;

function writeSteps({ steps }: Pick<Fault, 'steps'>, atS = BEGIN_S): readonly Data[] {
  return steps.map(({ afterUs, row }) => ({ at: `${atS + afterUs / SECOND_US}s`, ...row }));
}

/** The step names no other side, so a node that a fix adds cannot bridge the partition. */
function isolateFromAll(node: string, forUs: number): Pick<Fault, 'steps'> {
  return { steps: lasting('partition', [node], forUs) };
}

/** The faults that the standard setup is meant for. They hit each of `nodes`, while consumers are at work. */
export function selectStepFaults(scenario: Scenario, nodes: readonly string[]): readonly StagedFailure[] {
  const forUs = computeDetectionUs(scenario);
  const lastsS = forUs / SECOND_US;
  const consumers = scenario.workloads.filter(isSubscriber).map(({ name }) => name);
  const stage = (name: string, fault: Pick<Fault, 'steps'>): StagedFailure => ({
    name,
    beginsWithNode: true,
    lastsS,
    listSteps: () => writeSteps(fault),
    publishUntilS: BEGIN_S + lastsS,
    overS: 1,
  });
  const crash: StagedFailure = {
    name: 'a crash of busy consumers',
    listSteps: () => [
      ...writeSteps(hangConsumers(consumers, PAUSE_US), 2),
      ...writeSteps(crashConsumers(consumers)),
    ],
    publishUntilS: RESTART_S,
    overS: 1,
  };
  return [
    ...nodes.flatMap((node) => [
      stage(`${node} powered off`, powerOffNode(node, forUs)),
      stage(`${node} down`, killNode(node, forUs)),
      ...(scenario.nodes.length > 1 ? [stage(`${node} isolated`, isolateFromAll(node, forUs))] : []),
    ]),
    ...(consumers.length > 0 ? [crash] : []),
  ];
}
