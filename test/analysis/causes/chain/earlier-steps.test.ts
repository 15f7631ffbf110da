import { describe, expect, test } from 'vitest';
import type { RunAnswer } from '../../../../sim/analysis/result/answer.ts';

import { AnswerTrial } from '../../../../bench/laws/trial.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';

interface Incident {
  readonly nodes?: string;
  readonly strategy?: string;
  readonly type?: 'mirrored' | 'classic' | 'quorum';
  readonly publish?: string;
  readonly consume?: string;
  readonly steps: readonly string[];
}

const MIRRORING = '{ name: ha, pattern: ^mails$, definition: { ha-mode: all } }';

function createTrial(incident: Incident): AnswerTrial {
  const {
    nodes = 'oak, ash',
    strategy = 'ignore',
    type = 'mirrored',
    publish = 'via: ash',
    consume = 'via: oak',
  } = incident;
  return new AnswerTrial(`name: mails
rabbitmq: "3.13"
nodes: [${nodes}]
cluster_partition_handling: ${strategy}
net_ticktime: 4s
queues: [{ name: mails, declare_on: oak, type: ${type === 'quorum' ? type : 'classic'} }]
bindings: [{ source: amq.fanout, destination: mails }]
policies: [${type === 'mirrored' ? MIRRORING : ''}]
workloads:
  - { name: web, publish: { exchange: amq.fanout, rate: 1/s, stop: 40s, confirms: true, ${publish} } }
  - { name: mailer, consume: { queue: mails, ${consume} } }
chaos:
${incident.steps.map((step) => `  - { ${step} }\n`).join('')}`);
}

const listStepTimes = ({ chain }: RunAnswer) =>
  chain!.links.flatMap(({ key, fault }) => (key && fault?.time) || []);
const SPLIT = 'at: 5s, partition: [ash], for: 15s';

describe('without a rerun, "Why" names both steps', () => {
  test.each<readonly [string, Incident]>([
    ['if the promoted side of a split-brain is restarted', { steps: [SPLIT, 'at: 25s, kill: ash, for: 3s'] }],
    [
      'if the side of the first leader is',
      { publish: 'via: oak', consume: 'via: ash', steps: [SPLIT, 'at: 25s, kill: oak, for: 3s'] },
    ],
    [
      'if a cleared policy has taken the mirrors',
      {
        consume: 'via: ash',
        steps: ['at: 5s, rabbitmqctl: clear_policy ha', 'at: 25s, kill: oak, for: 12s'],
      },
    ],
    [
      'if a restarted mirror is not synchronised',
      {
        consume: 'via: ash, start: 30s',
        steps: ['at: 5s, kill: ash, for: 3s', 'at: 25s, kill: oak, for: 3s'],
      },
    ],
    [
      'if two drained nodes take the quorum',
      {
        nodes: 'oak, ash, elm',
        type: 'quorum',
        publish: 'via: elm, republish_unconfirmed: true',
        consume: 'via: elm',
        steps: [
          'at: 5s, rabbitmq-upgrade: drain, on: oak',
          'at: 25s, rabbitmq-upgrade: drain, on: ash',
          'at: 38s, rabbitmq-upgrade: revive, on: oak',
        ],
      },
    ],
    [
      'if a node that is down is forgotten',
      {
        type: 'classic',
        consume: 'via: ash',
        steps: ['at: 5s, kill: oak', 'at: 25s, rabbitmqctl: forget_cluster_node rabbit@oak, on: ash'],
      },
    ],
    [
      'if a node pauses over two lost peers',
      {
        nodes: 'oak, ash, elm',
        strategy: 'pause_minority',
        publish: 'via: oak',
        steps: ['at: 5s, kill: elm, for: 40s', 'at: 25s, kill: ash, for: 12s'],
      },
    ],
  ])('%s', (_, incident) => {
    expect(listStepTimes(createTrial(incident).recording.run.result.answer)).toEqual([5, 25]);
  });
});

test('returned messages lead back to the deleted binding', () => {
  const steps = ['at: 5s, amqp: { queue.unbind: { queue: mails, exchange: amq.fanout } }'];
  const { answer } = createTrial({ publish: 'mandatory: true', steps }).recording.run.result;
  expect(findMainCause(answer, 'refused')!.faults).toMatchObject([{ time: 5 }]);
});

test('once a deleted queue is declared again, messages are lost for want of its binding', () => {
  const steps = [
    'at: 5s, rabbitmqctl: delete_queue mails',
    'at: 10s, amqp: { queue.declare: { queue: mails, durable: true } }',
  ];
  const { answer } = createTrial({ type: 'classic', steps }).recording.run.result;
  expect(findMainCause(answer, 'lost')).toMatchObject({ kind: 'found_unbound', faults: [{ time: 5 }] });
});

test('reruns add a step that made the damage possible, although no record leads to it', () => {
  const steps = ['at: 5s, freeze_client: mailer, for: 25s', 'at: 25s, rabbitmqctl: purge_queue mails'];
  const { answer } = createTrial({ consume: 'prefetch: 1', steps }).result;
  expect(listStepTimes(answer)).toEqual([5, 25]);
  expect(answer.chain!.links[0]!.basis).toBe('rerun');
});
