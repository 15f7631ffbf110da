/** Turns a seed into a short scenario: three nodes, one queue with its clients, and one to three faults. */
import { getVersion } from '../../sim/catalog/versions/versions.ts';
import { compact, ProgramDice } from './draw.ts';

const NODES = ['rabbit1', 'rabbit2', 'rabbit3'];
const TICKTIME_S = 4;
/** The time after a fault in which a real node restarts its application and rejoins, on a busy machine too. */
const RECOVERY_S = 16;
/** The further time that a VM needs to boot. */
const BOOT_S = 14;
/** The time that `rabbitmqctl` needs to start, so that two commands do not overtake each other. */
const COMMAND_S = 6;

/** The steps that begin and end one fault. Shrinking removes them together. */
type DrawnFault = readonly object[];

export interface ClusterExperiment {
  readonly setup: object;
  readonly faults: readonly DrawnFault[];
}

/** `release` is that of the real broker, whose bugs may be those of an earlier patch than the modelled one. */
export function generateExperiment(version: string, seed: string, release = version): ClusterExperiment {
  const dice = new ProgramDice(`cluster/${version}/${seed}`);
  const { mirrorsQueues, metadataStore } = getVersion(version);
  const type = dice.pick(['quorum', 'quorum', 'classic', ...(mirrorsQueues ? ['mirrored'] : [])]);
  const faults: DrawnFault[] = [];
  let atS = 3;
  for (let left = dice.pick([1, 1, 2, 2, 3]); left > 0; left -= 1) {
    // Either well below the time in which a silent node is noticed, or well above it.
    const durationS = dice.pick([TICKTIME_S / 2, 2 * TICKTIME_S, 2 * TICKTIME_S]);
    const { steps, endS } = drawFault(dice, atS, durationS);
    faults.push(steps);
    atS = endS + RECOVERY_S;
  }
  const drawRoute = (): readonly string[] => dice.shuffle([...NODES]).slice(0, dice.between(1, 3));
  const mirroring = {
    name: 'mirror',
    pattern: '^jobs$',
    definition: { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' },
  };
  const setup = {
    name: `random-${seed}-on-${version}`,
    description: `A ${type} queue under ${faults.length === 1 ? 'a random fault' : 'random faults'}.`,
    rabbitmq: release,
    nodes: NODES,
    net_ticktime: `${TICKTIME_S}s`,
    cluster_partition_handling:
      metadataStore === 'mnesia' ? dice.pick(['pause_minority', 'autoheal', 'ignore']) : undefined,
    policies: type === 'mirrored' ? [mirroring] : undefined,
    queues: [
      {
        name: 'jobs',
        declare_on: dice.pick(NODES),
        arguments: { 'x-queue-type': type === 'quorum' ? type : 'classic' },
      },
    ],
    workloads: [
      {
        name: 'producer',
        publish: {
          routing_key: 'jobs',
          via: drawRoute(),
          rate: '10/s',
          start: '1s',
          stop: `${atS - 3}s`,
          confirms: true,
        },
      },
      ...(dice.chance(0.75)
        ? [
            {
              name: 'worker',
              consume: { queue: 'jobs', via: drawRoute(), prefetch: 10, processing_time: '5ms', start: '1s' },
            },
          ]
        : []),
    ],
    settle: '8s',
  };
  return { setup: compact(setup), faults };
}

function drawFault(dice: ProgramDice, atS: number, durationS: number): { steps: DrawnFault; endS: number } {
  const node = dice.pick(NODES);
  const at = `${atS}s`;
  const endS = atS + durationS;
  const lasting = (step: object) => ({ steps: [{ at, ...step, for: `${durationS}s` }], endS });
  const reboot = (step: object) => ({
    steps: [
      { at, ...step },
      { at: `${endS}s`, start: node },
    ],
    endS: endS + BOOT_S,
  });
  const restartApplication = {
    steps: [
      { at, rabbitmqctl: 'stop_app', on: node },
      { at: `${endS + COMMAND_S}s`, rabbitmqctl: 'start_app', on: node },
    ],
    endS: endS + 2 * COMMAND_S,
  };
  return dice.weighted<{ steps: DrawnFault; endS: number }>([
    [3, lasting({ partition: [[node], NODES.filter((other) => other !== node)] })],
    [2, reboot({ kill: node })],
    [1, reboot({ power_off: node })],
    [1, lasting({ freeze: node })],
    [1, restartApplication],
  ]);
}
