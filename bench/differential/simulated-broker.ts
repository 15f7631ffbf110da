/** Runs a program on the node that `watership serve` would offer, in this process and on virtual time. */
import { BrokerCluster, type ClusterStarter } from '../../sim/tools/adapters/broker/broker-cluster.ts';
import { OpenRun } from '../../sim/engine/run-to-verdict.ts';
import { LiveCluster } from '../../sim/tools/serve/live-cluster.ts';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import { Priority, type Simulation } from '../../sim/kernel/virtual-clock.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { operator } from '../../sim/world/records/cluster.ts';
import {
  ADVANCED_SETTINGS,
  type BrokerAccess,
  type ProgramSocket,
  chooseSettings,
  type SocketListener,
} from './broker-access.ts';
import { ProgramDice } from './draw.ts';
import { execute } from './execute.ts';
import type { OperatorStep, Program, ProgramTrace } from './program.ts';
import { createNarrator } from '../../sim/output/narrate-run.ts';

const NODE = 'rabbit1';
const REPLY_LIMIT_US = 20_000_000;
const IDLE_US = 100_000;
/** Channels check their consumers once a minute. Queues that do it themselves use a timer for each deadline. */
const TIMEOUT_CHECK_US = { byChannel: 61_000_000, byQueue: 350_000 };
const ELECTION_US = 5_000_000;
const LONGEST_DELAYS_US = [100, 1_000, 3_000, 10_000];
/** Long enough for several commits of a quorum queue. */
const STALL_US = 30_000;

const scenarios = new Map<string, Scenario>();

interface ProgramOptions {
  readonly stepLimit?: number;
  /** 0 is the simulator's own schedule. Each other number delays processes in another random way. */
  readonly schedule?: number;
  readonly stall?: ProcessStall;
}

/** One process that is slow during one step: the `nth` that wakes up in it. */
interface ProcessStall {
  readonly stepIndex: number;
  readonly nth: number;
}

export function simulateProgram(
  program: Program,
  version: string,
  { stepLimit, schedule = 0, stall }: ProgramOptions = {},
): Promise<ProgramTrace> {
  // Nodes have the shovel plugin only if their scenario mentions it.
  const chaos = [{ at: '1000h', rabbitmqctl: 'shovel_status', on: NODE }];
  const text = JSON.stringify({
    name: 'differential',
    rabbitmq: version,
    nodes: [NODE],
    config: chooseSettings(version),
    advanced_config: ADVANCED_SETTINGS,
    chaos,
  });
  const scenario = scenarios.get(version) ?? loadText('differential.yaml', text)[0]!;
  scenarios.set(version, scenario);
  return execute(program, new SimulatedBroker(scenario, schedule, stall), stepLimit);
}

class SimulatedBroker implements BrokerAccess {
  readonly isShared = false;
  private readonly cluster: LiveCluster;
  /** Output for clients. They get it between two turns of the engine, because they may answer at once. */
  private readonly arrivals: (() => void)[] = [];
  private readonly exitCodes: number[] = [];
  private stepIndex = 0;

  constructor(
    scenario: Scenario,
    private readonly schedule: number,
    private readonly stall: ProcessStall | undefined,
  ) {
    const options = {
      version: 'differential',
      seed: 1 + schedule,
      speed: 1,
      forReport: false,
      nowMs: null,
      epochSeconds: 0,
    };
    this.cluster = new LiveCluster(scenario, { ...options, start: this.start });
  }

  /** Starts the cluster with access to its kernel, which the tools do not have. */
  private readonly start: ClusterStarter = (scenario, { version, ...options }) => {
    const { schedule, stall } = this;
    const run = new OpenRun(createNarrator(version), scenario, options);
    const { simulation } = run.experiment;
    simulation.journal.on(operator, ({ exit }) => void this.exitCodes.push(exit));
    if (schedule > 0) delayProcesses(simulation, drawDelays(schedule));
    if (stall !== undefined) delayProcesses(simulation, this.planStall(stall));
    return new BrokerCluster(scenario, run);
  };

  beginStep(stepIndex: number): void {
    this.stepIndex = stepIndex;
  }

  private planStall({ stepIndex, nth }: ProcessStall): WakeDelay {
    const order = new Map<object, number>();
    return (task) =>
      this.stepIndex === stepIndex && getOrInsert(order, task, () => order.size) === nth ? STALL_US : null;
  }

  connect(listener: SocketListener): ProgramSocket {
    const closed = (): void => void this.arrivals.push(() => listener.closed());
    const client = this.cluster.connect(NODE, {
      write: (buffers) => this.arrivals.push(() => listener.received(Buffer.concat(buffers))),
      end: closed,
      reset: closed,
      read: () => {},
    });
    return {
      write: (bytes) => client.received(bytes),
      end: () => {
        client.closed();
        closed();
      },
    };
  }

  async waitUntil(isDone: () => boolean): Promise<boolean> {
    return this.advance(REPLY_LIMIT_US, isDone);
  }

  async awaitIdle(): Promise<boolean> {
    this.advance(this.schedule === 0 && this.stall === undefined ? IDLE_US : 5 * IDLE_US);
    return true;
  }

  async awaitTimeouts(): Promise<void> {
    const { queuesTimeConsumers } = this.cluster.broker.node(NODE).version;
    this.advance(TIMEOUT_CHECK_US[queuesTimeConsumers ? 'byQueue' : 'byChannel']);
  }

  async operate(step: OperatorStep): Promise<boolean> {
    return this.control(formatCommand(step));
  }

  async restart(): Promise<void> {
    this.control('stop_app');
    this.control('start_app');
    this.advance(ELECTION_US);
  }

  private control(command: string): boolean {
    this.cluster.step({ rabbitmqctl: command, on: NODE });
    while (this.exitCodes.length === 0) this.advance(IDLE_US);
    return this.exitCodes.pop() === 0;
  }

  private advance(limitUs: number, isDone = (): boolean => false): boolean {
    const { cluster, arrivals } = this;
    const untilUs = cluster.nowUs + limitUs;
    for (;;) {
      cluster.flush();
      while (arrivals.length > 0) arrivals.shift()!();
      if (isDone()) return true;
      if (cluster.nowUs >= untilUs) return false;
      cluster.broker.advanceToStop(untilUs);
    }
  }
}

/** How many microseconds late a process wakes up; null if it is on time. */
type WakeDelay = (task: object) => number | null;

/** Odd schedules delay any process now and then, and even ones delay a few processes every time. */
function drawDelays(schedule: number): WakeDelay {
  const dice = new ProgramDice(`schedule/${schedule}`);
  const longestUs = dice.pick(LONGEST_DELAYS_US);
  const isSlow = new Map<object, boolean>();
  return (task) => {
    const isLate = schedule % 2 === 1 ? dice.chance(0.3) : getOrInsert(isSlow, task, () => dice.chance(0.3));
    return isLate ? dice.integer(longestUs) : null;
  };
}

/** Lets processes wake up late, as a busy scheduler does. The order of each sender's messages stays. */
function delayProcesses(simulation: Simulation, chooseDelay: WakeDelay): void {
  const runSoon = simulation.runSoon.bind(simulation);
  simulation.runSoon = (task, wakeNumber) => {
    const delayUs = chooseDelay(task);
    if (delayUs === null) runSoon(task, wakeNumber);
    else simulation.after(delayUs, Priority.process, () => runSoon(task, wakeNumber));
  };
}

function formatCommand(step: OperatorStep): string {
  if (step.do === 'clear_shovel') return `clear_parameter shovel ${step.name}`;
  if (!('definition' in step)) return `${step.do} ${step.name}`;
  const definition = `'${JSON.stringify(step.definition)}'`;
  if (step.do === 'set_shovel') return `set_parameter shovel ${step.name} ${definition}`;
  return `${step.do} ${step.name} '${step.pattern}' ${definition} --priority ${step.priority ?? 0} --apply-to queues`;
}
