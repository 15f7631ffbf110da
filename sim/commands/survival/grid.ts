/** Makes a scenario for each fault that `survives` adds. Each is the user's file with overrides, as for a fix. */
import { SECOND_US } from '../../time.ts';
import { chooseVerb, formatNounWithNames, list } from '../../text/phrases.ts';
import { groupQueues } from '../../fixes/large-clusters/groups.ts';
import { reread } from '../../fixes/edits/reread.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { Scenario } from '../../scenario/model.ts';
import { countPlannedMessages } from '../../scenario/queries/planned-size.ts';
import { findRetiredClients } from '../../scenario/queries/retired-clients.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { isOriginator, isSubscriber } from '../../scenario/workload-roles.ts';
import { Stage, type TimedFault } from '../find/index.ts';
import {
  type AddedFault,
  formatFaultId,
  selectSurvivalFaults,
  listSurvivalScopes,
} from '../../faults/selections/survives.ts';
import { writeCellExpect, listServiceLimits } from './cell-limits.ts';
import {
  chooseHangUs,
  computeNoticeUs,
  connectAllTo,
  connectConsumersTo,
  type DeadLetterProbes,
  listSlowPublishers,
  probeDeadLetterQueues,
  prolongTraffic,
  listLongDelayers,
  shortenDelays,
} from './cell-traffic.ts';
import { listMetricLimits } from './metric-limits.ts';
import { computeReadyUs, listFinalNodes, removeFaults } from './setup-steps.ts';
import { computeDetectionUs, stageBacklog } from '../../faults/catalog.ts';
import { findFaultScope, type SurvivalScope, addedFaultKinds } from '../../scenario/results.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { describeUnconsumedQueues } from './failover.ts';
import { describeGrouping } from '../../output/fix-text/grouped-queues.ts';

/** From the last start, handover or step until the cluster works steadily. */
const WARM_UP_US = 3 * SECOND_US;
/** Consumers wake just after the fault has struck. A graceful stop first has to start a command line tool. */
const OVERLAP_US = { sudden: SECOND_US / 10, planned: 2 * SECOND_US };
/** From the end of a hang until handlers are at work. */
const CRASH_DELAY_US = 1_000;

export function listAddedFaults(
  scenario: Scenario,
  ending = omitRetiredClients(scenario),
): readonly AddedFault[] {
  return selectSurvivalFaults({ ...ending, nodes: listFinalNodes(ending) }, listSurvivalScopes(scenario));
}

function omitRetiredClients(scenario: Scenario): Scenario {
  const retired = findRetiredClients(scenario);
  return { ...scenario, workloads: scenario.workloads.filter(({ name }) => !retired.has(name)) };
}

export class SurvivalGrid {
  readonly faults: readonly AddedFault[];
  /** What the grid does not test. */
  readonly caveats: readonly string[];
  readonly faultAtUs: number;
  /** Those of the cells, without the probes. */
  readonly workloads: Scenario['workloads'];
  /** The workloads that run through the added faults. The others have stopped before these begin. */
  readonly running: Scenario['workloads'];
  /** By scope, so that the longer faults of one take no probe away from another. */
  private readonly probes = new Map<SurvivalScope, DeadLetterProbes>();
  private readonly stage: Stage;
  private readonly hangAtUs: number;
  private readonly writtenMessages: number;

  /** The scenario must expect `survives`. Throws ScenarioError, as `stageFault` does, if it cannot be changed so. */
  constructor(readonly scenario: Scenario) {
    const { scenario: whole, omittedLines } = removeFaults(scenario);
    const groups = groupQueues(whole, listLimitedNames(scenario));
    const setup = groups?.scenario ?? whole;
    const ending = omitRetiredClients(setup);
    const running = new Set(ending.workloads);
    const retired = setup.workloads.filter((each) => !running.has(each));
    const changesUs = [
      ...ending.workloads.map(({ startUs }) => startUs),
      ...retired.map(({ stopUs }) => stopUs!),
    ];
    this.hangAtUs = Math.max(computeReadyUs(setup), ...changesUs) + WARM_UP_US;
    this.faultAtUs = this.hangAtUs + chooseHangUs(ending);
    this.faults = listAddedFaults(scenario, ending);
    this.workloads = setup.workloads;
    this.running = ending.workloads;
    this.writtenMessages = countPlannedMessages(scenario);
    const delayers = listLongDelayers(ending, WARM_UP_US);
    this.stage = new Stage(
      reread(setup, [
        ...prolongTraffic(this.running, this.hangAtUs, computeDetectionUs(setup)),
        ...shortenDelays(delayers, WARM_UP_US),
      ]),
      this.faults.map(({ fault }) => fault),
    );
    for (const [scope, faults] of groupBy(this.faults, ({ kind }) => findFaultScope(kind))) {
      const keepUs = Math.max(...faults.map(({ fault }) => fault.lastsUs)) + this.stage.with([]).settleUs;
      this.probes.set(scope, probeDeadLetterQueues(setup, this.hangAtUs, keepUs));
    }
    const unprobed = [...new Set([...this.probes.values()].flatMap((probes) => probes.unprobed))];
    const slow = listSlowPublishers(ending);
    this.caveats = [
      ...(omittedLines.length === 0 ? [] : [describeOmitted(omittedLines)]),
      ...(retired.length === 0 ? [] : [describeRetired(retired.map(({ name }) => name))]),
      ...(setup.workloads.some(isOriginator) ? [] : ['No client publishes during the added faults.']),
      ...(unprobed.length === 0 ? [] : [describeUnprobed(unprobed)]),
      ...(delayers.length === 0 ? [] : [describeShortened(delayers.map(({ name }) => name))]),
      ...describeUnconsumedQueues(ending, this.faults),
      ...(groups === null ? [] : [describeGrouping(groups.representatives)]),
      ...(slow.length === 0
        ? []
        : [
            `Some queues may be empty when a fault begins, because of the low rate of ${formatNounWithNames('publisher', slow)}.`,
          ]),
    ];
  }

  /** Throws UsageError. */
  findFault(id: string): AddedFault {
    const ids = this.faults.map(formatFaultId);
    const found = this.faults[ids.indexOf(id)];
    if (found !== undefined) return found;
    throw new UsageError(
      `unknown fault "${id}"`,
      didYouMean(id, ids) ?? `this scenario has ${ids.join(', ')}`,
    );
  }

  getProbes({ kind }: AddedFault): DeadLetterProbes {
    return this.probes.get(findFaultScope(kind))!;
  }

  stageFault(added: AddedFault): Scenario {
    const { stage } = this;
    const probes = this.getProbes(added);
    const placed = this.placeFault(added);
    const untilUs =
      added.kind === 'power_off' ? this.faultAtUs + computeNoticeUs(this.running, added.fault.lastsUs) : 0;
    const messages = countPlannedMessages(stage.with(placed, untilUs));
    const growth = Math.max(1, messages / Math.max(1, this.writtenMessages));
    const expect = writeCellExpect(this.scenario, added.kind, {
      growth,
      probes,
      hangUs: placed[0]!.fault === added.fault ? 0 : placed[0]!.fault.lastsUs,
    });
    const changes = [
      ...stage.changesFor(placed, untilUs),
      ...probes.changes,
      // In the other cells, a publisher may fail together with its consumers, so that no backlog builds up.
      ...(added.kind === 'freeze' ? connectConsumersTo(stage.scenario, added.node!) : []),
      ...(findFaultScope(added.kind) === 'any_proxy' ? connectAllTo(stage.scenario, added.node!) : []),
      // The run goes on until the cluster is quiet, however long or short that is.
      { path: 'settle', value: UNSET },
      { path: 'expect', value: expect },
    ];
    return reread(stage.scenario, changes);
  }

  /** The fault, and the hang of the consumers that lets messages pile up before it. */
  private placeFault({ kind, fault }: AddedFault): readonly TimedFault[] {
    const { hangAtUs, faultAtUs } = this;
    const consumers = this.running.filter(isSubscriber).map(({ name }) => name);
    if (consumers.length === 0) return [{ fault, atUs: faultAtUs }];
    const hang = (atUs: number, overlapUs: number): TimedFault => ({
      fault: stageBacklog(consumers, faultAtUs - hangAtUs + overlapUs),
      atUs,
    });
    const overlapUs = OVERLAP_US[fault.isSudden ? 'sudden' : 'planned'];
    const placed = [hang(hangAtUs, overlapUs), { fault, atUs: faultAtUs }];
    if (kind !== 'consumer_crash') return placed;
    // The first crash meets deliveries that wait for a handler, and the second one handlers at work.
    const { lastsUs } = fault;
    return [...placed, hang(hangAtUs + lastsUs, 0), { fault, atUs: faultAtUs + lastsUs + CRASH_DELAY_US }];
  }
}

/** The workloads and queues that a limit names. No other one can stand for them. */
function listLimitedNames(scenario: Scenario) {
  const services = addedFaultKinds.flatMap((kind) => listServiceLimits(scenario, kind));
  const metrics = addedFaultKinds.flatMap((kind) => listMetricLimits(scenario, kind));
  const listNames = (wanted: string) =>
    metrics.flatMap(({ section, name }) => (section === wanted ? name! : []));
  const clients = listNames('workloads').flatMap((name) => [name, name.replace(/\.\d+$/, '')]);
  return {
    keptWorkloads: [...services.map(({ workload }) => workload), ...clients],
    keptQueues: listNames('queues'),
  };
}

function describeOmitted(lines: readonly number[]): string {
  const steps = lines.length === 1 ? 'step in line' : 'steps in lines';
  return `The added faults run without the ${steps} ${list(lines.map(String))}, so they may hit another setup than the scenario ends with.`;
}

function describeRetired(names: readonly string[]): string {
  return `The added faults begin after ${formatNounWithNames('client', names)} ${chooseVerb(names, 'has', 'have')} stopped.`;
}

function describeShortened(names: readonly string[]): string {
  return `The delays of ${formatNounWithNames('client', names)} were shortened to ${WARM_UP_US / SECOND_US} s, so that messages become due during the added faults.`;
}

function describeUnprobed(queues: readonly string[]): string {
  return `Some or all faults ran without a test message in ${formatNounWithNames('queue', queues)}, which would discard it or would not exist yet.`;
}
