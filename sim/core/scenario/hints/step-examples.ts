/** A complete step for each action. Capitals are names, as in `examples.ts`. */
import type { ChaosVerb } from '../chaos/actions.ts';

interface StepExample {
  readonly value: string;
  /** The other keys of the step. */
  readonly beside?: string;
  /** What people call it, beyond the words of its name. */
  readonly words?: string;
  readonly needsKubernetes?: true;
}

const LASTING = { beside: 'for: 30s' };

export const STEP_EXAMPLES: Readonly<Record<ChaosVerb, StepExample>> = {
  partition: { ...LASTING, value: '[NODE]', words: 'isolate split brain wan site' },
  cut: { ...LASTING, value: '[NODE, PEER]', words: 'partial partition link down block blackhole' },
  cut_one_way: { ...LASTING, value: '[NODE, PEER]', words: 'asymmetric oneway unidirectional partition' },
  delay: { ...LASTING, value: '{ between: [NODE, PEER], latency: 200ms }', words: 'network latency jitter' },
  drop: { ...LASTING, value: '{ between: [NODE, PEER], loss: 5% }', words: 'packet loss' },
  throttle: { ...LASTING, value: '{ between: [NODE, PEER], bandwidth: 1Mbit }', words: 'bandwidth' },
  heal: { value: 'all', words: 'restore recover' },
  reset: { value: '[NODE, PEER]' },
  cut_clients: { ...LASTING, value: 'NODE', words: 'firewall block' },
  kill: { ...LASTING, value: 'NODE', words: 'crash oom sigkill' },
  power_off: { ...LASTING, value: 'NODE', words: 'host vm loss failure outage' },
  wipe_disk: { value: 'NODE', words: 'lose loss replace data volume' },
  freeze: { ...LASTING, value: 'NODE', words: 'pause gc hang stall suspend' },
  unfreeze: { value: 'NODE', words: 'resume thaw' },
  start: { value: 'NODE', words: 'recover boot' },
  crash_queue: { value: '{ queue: QUEUE, on: NODE }' },
  stop_member: { ...LASTING, value: '{ queue: QUEUE, on: NODE }', words: 'replica' },
  suspend: { ...LASTING, value: '{ process: rabbit_node_monitor, on: NODE }' },
  amqp: { value: '{ queue.purge: { queue: QUEUE } }', words: 'purge declare delete queue exchange' },
  rabbitmqctl: { value: 'stop_app', beside: 'on: NODE', words: 'command exec run cli' },
  'rabbitmq-queues': { value: 'rebalance quorum', words: 'rebalance grow shrink' },
  'rabbitmq-streams': { value: 'restart_stream QUEUE' },
  'rabbitmq-upgrade': { value: 'drain', beside: 'on: NODE', words: 'maintenance' },
  'rabbitmq-diagnostics': { value: 'check_running', beside: 'on: NODE', words: 'health' },
  kill_client: { value: 'CLIENT', words: 'crash disconnect close connection' },
  kill_handler: { value: 'CLIENT' },
  restart_client: { value: 'CLIENT', beside: 'downtime: 10s', words: 'deploy redeploy offline disconnect' },
  dependency_down: { ...LASTING, value: 'CLIENT', words: 'database db downstream outage failure' },
  freeze_client: { ...LASTING, value: 'CLIENT', words: 'pause gc hang stall suspend' },
  move_clients: { value: '{ to: PEER }', words: 'migrate switch cutover' },
  slow_disk: {
    ...LASTING,
    value: '{ node: NODE, fsync: 200ms }',
    words: 'io fsync latency delay stall storage',
  },
  fill_disk: { ...LASTING, value: 'NODE', words: 'alarm full' },
  fill_memory: { ...LASTING, value: 'NODE', words: 'alarm watermark' },
  rolling_restart: { value: '[NODES]', beside: 'downtime: 5s, pause: 30s' },
  upgrade: { value: '[NODES]', beside: 'to: "4.3", pause: 30s', words: 'rolling version update downgrade' },
  nemesis: {
    value: '{ kinds: [partition, kill], every: 20s, lasting: [5s, 15s], until: 2m }',
    words: 'random monkey',
  },
  kubectl: { value: 'delete pod NODE', words: 'pod cordon', needsKubernetes: true },
  apply: { value: '{ replicas: 5 }', words: 'helm', needsKubernetes: true },
  replace_machines: { ...LASTING, value: 'WORKER', words: 'spot', needsKubernetes: true },
  cut_off: { ...LASTING, value: '{ zone: a }', words: 'zone az outage failure down', needsKubernetes: true },
};

export function isAction(key: unknown): key is ChaosVerb {
  return typeof key === 'string' && Object.hasOwn(STEP_EXAMPLES, key);
}

export function formatStepExample(action: ChaosVerb): string {
  const { value, beside } = STEP_EXAMPLES[action];
  return `{ at: 20s, ${action}: ${value}${beside === undefined ? '' : `, ${beside}`} }`;
}
