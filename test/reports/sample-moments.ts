/**
 * The nodes' views of the cluster in the sample: one cluster at first, and two clusters during the cut, one of which
 * only rabbit1 sees.
 */
import type {
  ClusterMoment,
  EventRows,
  NodeSnapshot,
  QueueSnapshot,
} from '../../sim/output/report-data/format/run-report.ts';

const NODES = ['rabbit1', 'rabbit2', 'rabbit3'];

function queue(leader: string, replicas: readonly string[]): QueueSnapshot {
  return { type: 'classic', state: 'running', leader, replicas, inSync: replicas };
}

function view(running: readonly string[], leader: string, partitions: readonly string[] = []): NodeSnapshot {
  const replicas = running.filter((node) => node !== leader);
  return {
    state: 'running',
    partitions,
    members: NODES,
    running,
    queues: { 'ha.q': queue(leader, replicas) },
  };
}

const STOPPED: NodeSnapshot = { state: 'stopped', partitions: [], members: null, running: null, queues: {} };

/** Three moments: the whole cluster, the split, and the restart of rabbit3. */
export function clusterMoments(): ClusterMoment[] {
  const whole = view(NODES, 'rabbit1');
  const others = view(['rabbit2', 'rabbit3'], 'rabbit2');
  return [
    { timeUs: 0, nodes: { rabbit1: whole, rabbit2: whole, rabbit3: whole } },
    {
      timeUs: 13_918_000,
      nodes: { rabbit1: view(['rabbit1'], 'rabbit1'), rabbit2: others, rabbit3: others },
    },
    {
      timeUs: 29_913_000,
      nodes: {
        rabbit1: view(['rabbit1', 'rabbit2'], 'rabbit1', ['rabbit3']),
        rabbit2: view(['rabbit1', 'rabbit2'], 'rabbit2', ['rabbit1']),
        rabbit3: STOPPED,
      },
    },
  ];
}

/** Some events of the sample, as rows. */
export function sampleEvents(): EventRows {
  const name = (field: string) => ({ name: field, type: 'name' as const });
  return {
    kinds: [
      { record: 'nodedown', fields: [name('node'), name('peer'), name('reason')] },
      {
        record: 'queue_promoted',
        fields: [name('queue'), name('node'), { name: 'synchronised', type: 'flag' }],
      },
    ],
    names: ['rabbit1', 'rabbit2', 'rabbit3', 'net_tick_timeout', 'ha.q'],
    rows: [
      [13_091_000, 0, 0, 2, 3],
      [13_912_000, 0, 1, 0, 3],
      [13_913_000, 1, 4, 1, 1],
      [30_632_000, 1, 4, 2, 0],
    ],
    total: 4,
  };
}
