/** Draws incidents in which an obstacle ends before the run does, so that an answer could blame one that is over. */
import { SetupDice } from '../../planted/dice.ts';
import { tryIfValid } from '../../../sim/fixes/edits/change.ts';
import { loadText } from '../../../sim/scenario/load.ts';
import type { DrawnIncident } from './draw.ts';
import { formatIncident, type IncidentData, type IncidentKeys } from './incident.ts';
import { IncidentSetup } from './setup.ts';

const DRAWS_MAX = 20;

interface RecoveryDraft {
  readonly data: IncidentData;
  readonly nodes: readonly string[];
  readonly dice: SetupDice;
}

function drawFault({ nodes, dice }: RecoveryDraft, atSeconds: number, lengthSeconds?: number): IncidentKeys {
  const [node, peer] = dice.shuffle([...nodes]);
  const action = dice.pick([
    { kill: [node] },
    { kill: [node] },
    { kill: [node, peer] },
    { power_off: [node] },
    { freeze: [node] },
    { partition: [node] },
    { partition: [node] },
    { cut: [node, peer] },
  ]);
  return { at: `${atSeconds}s`, ...action, ...(lengthSeconds !== undefined && { for: `${lengthSeconds}s` }) };
}

/** Gives the first queue this type, and takes away the keys that only other types accept. */
function retype({ data }: RecoveryDraft, type: string): void {
  data.queues![0]!['type'] = type;
  data.policies = data.policies!.filter(({ name }) => name !== 'orders');
  delete data.workloads[0]!.publish!['declare'];
}

/** Each adds its steps, and returns the second at which the publisher stops. */
const KINDS: Readonly<Record<string, (draft: RecoveryDraft) => number>> = {
  stream: (draft) => {
    const { data, dice } = draft;
    retype(draft, 'stream');
    const reader = data.workloads
      .map((each) => each.consume ?? each.service)
      .find((each) => each?.['queue'] === 'orders');
    // A slow reader has a backlog to skip.
    Object.assign(reader ?? {}, {
      ack: 'manual',
      prefetch: 2,
      concurrency: 1,
      processing_time: dice.pick(['50ms', '1500ms']),
      ...(dice.chance(0.25) && { track_offset: true }),
    });
    data.chaos = [drawFault(draft, 20, dice.pick([4, 12, 25]))];
    return dice.pick([18, 18, 70]);
  },
  'leadership transfer': (draft) => {
    const { data, dice, nodes } = draft;
    retype(draft, 'quorum');
    const command = dice.pick([{ 'rabbitmq-queues': 'rebalance quorum' }, { 'rabbitmq-upgrade': 'drain' }]);
    // A rebalance only moves leaders that crowd on one node.
    for (const name of ['spare-1', 'spare-2'])
      data.queues!.push({ name, type: 'quorum', declare_on: data.queues![0]!['declare_on'] });
    data.chaos = [
      drawFault(draft, 8, dice.pick([undefined, 4, 30])),
      { at: '14s', ...command, on: dice.pick(nodes) },
    ];
    if (dice.chance(0.5)) return 60;
    // The run ends during the transfer.
    Object.assign(data, { settle: '2s', drain: false });
    return 15;
  },
  'healed fault': (draft) => {
    const { data, dice } = draft;
    const length = dice.pick([4, 12, 20]);
    const second = 8 + length + dice.pick([6, 15]);
    data.chaos = [
      drawFault(draft, 8, length),
      drawFault(draft, second, dice.pick([undefined, undefined, 12, 25])),
    ];
    return second + dice.pick([15, 40]);
  },
};

/** The kinds come in turn. With the same schema, the same seed and index always give the same valid scenario. */
export function drawRecovery(seed: number, index: number): DrawnIncident {
  const name = `recovery-${seed}-${index}`;
  const dice = new SetupDice(name);
  const kinds = Object.entries(KINDS);
  const [kind, addSteps] = kinds[index % kinds.length]!;
  for (let draw = 0; draw < DRAWS_MAX; draw += 1) {
    const { data, nodes, traits } = new IncidentSetup(name, dice);
    data.workloads[0]!.publish!['stop'] = `${addSteps({ data, nodes, dice })}s`;
    if (tryIfValid(() => loadText('incident.yaml', JSON.stringify(data))) !== null)
      return { name, data, text: formatIncident(data), traits: [...traits, kind] };
  }
  throw new Error(`${name}: ${DRAWS_MAX} draws in a row were invalid`);
}
