// Promise: `watership upgrade` names the problems to solve, the steps of the upgrade, and the result of its
// rehearsal. Impossible upgrades are refused.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { JsonResult } from '../../../../sim/analysis/result/json-result.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const shop = fileWith(
  'shop.yaml',
  `name: shop
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: q, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-dead-letter-exchange: amq.fanout } }]
workloads:
  - { name: web, publish: { routing_key: q, via: [rabbit2, rabbit3], rate: 2/s, confirms: true, republish_unconfirmed: true } }
`,
);

test('`upgrade` rehearses five strategies for a healthy cluster without a loss, and writes the scenarios', async () => {
  const folder = inFolder('rehearsals');
  const page = inFolder('upgrade.html');
  const { code, out } = await perform([
    'upgrade',
    shop,
    '--to',
    '4.3',
    '--json',
    '--out',
    folder,
    '--report',
    page,
  ]);
  expect(code).toBe(0);
  const answer = JSON.parse(out) as {
    series: unknown;
    rehearsals: readonly {
      kind: string;
      name: string;
      confirmed_lost: number;
      away: Record<string, number>;
    }[];
  };
  expect(answer.series).toEqual(['4.3']);
  const plan = answer.rehearsals.find(({ kind }) => kind === 'plan')!;
  expect(plan.confirmed_lost).toBe(0);
  expect(Object.keys(plan.away).toSorted()).toEqual(['rabbit1', 'rabbit2', 'rabbit3']);
  expect(readFileSync(page, 'utf8')).toContain('4.2 → 4.3');
  expect(answer.rehearsals.filter(({ kind }) => kind === 'other').map(({ name }) => name)).toEqual([
    'all nodes stopped, then all started',
    'new nodes in, old ones out',
    'a second cluster with federation',
    'a second cluster with shovels',
  ]);
  expect(answer.rehearsals.filter(({ kind }) => kind === 'other').map((each) => each.confirmed_lost)).toEqual(
    [0, 0, 0, 0],
  );
  const scenario = `${folder}/node-by-node-as-above.yaml`;
  expect((await perform(['check', scenario])).code).toBe(0);
});

test('`upgrade` refuses an unknown version and a downgrade', async () => {
  expect((await perform(['upgrade', shop, '--to', '9.9'])).err).toContain('not a supported version');
  const back = await perform(['upgrade', shop, '--to', '3.13']);
  expect(back.code).toBe(2);
  expect(back.err).toContain('there is no upgrade path from 4.2 to 3.13');
});

test('the upgrade of a half upgraded cluster begins at the version of its oldest node', async () => {
  const half = fileWith(
    'half.yaml',
    'name: half\nrabbitmq: "4.2"\nnodes: [{ name: rabbit1, rabbitmq: "3.13" }, rabbit2]\n',
  );
  const { code, out } = await perform(['upgrade', half, '--to', '4.2', '--no-rehearsal', '--details']);
  expect(out).toContain('RabbitMQ 3.13 → 4.2, node by node: rabbit1, ');
  expect(code).toBe(0);
});

test('`upgrade` prints the result, the necessary change and its command first', async () => {
  const mirrored = fileWith(
    'mirrored.yaml',
    'name: mirrored\nrabbitmq: "3.13"\nnodes: [rabbit1, rabbit2, rabbit3]\npolicies: [{ name: ha, pattern: "^q", definition: { ha-mode: all } }]\n',
  );
  const { code, out } = await perform(['upgrade', mirrored, '--to', '4.2']);
  expect(code).toBe(1);
  expect(out.split('\n').slice(0, 10)).toEqual([
    'CHANGE FIRST  Upgrading from 3.13 to 4.2 needs 1 change. With the change, the',
    '        upgrade works node by node.',
    '',
    'Why',
    '  Policy "ha" enables classic queue mirroring, and 4.2 nodes refuse to start',
    '  while it exists.',
    '',
    'Do this',
    '  Policy "ha": remove mirroring before stopping any node.',
    '  rabbitmqctl remove_classic_queue_mirroring_from_policies',
  ]);
  expect(out.slice(out.indexOf('Caveats'), out.indexOf('\n\nNext')).split('\n')).toEqual([
    'Caveats',
    '  No client publishes, so the rehearsal cannot show message loss.',
    '  The input does not show the metadata store, so Mnesia is assumed. Check with',
    '    "rabbitmqctl list_feature_flags": if khepri_db is enabled, only blue-green',
    '    is safe, so plan again with --set metadata_store=khepri.',
  ]);
  const document = await perform([
    'upgrade',
    mirrored,
    '--to',
    '4.2',
    '--no-rehearsal',
    '--answer',
    'markdown',
    '--set',
    'net_ticktime=8s',
  ]);
  expect(document.out).toContain('**Change first:** Upgrading from 3.13 to 4.2 needs 1 change.');
  expect(document.out).toContain(`${mirrored} --set net_ticktime=8s --from 3.13 --to 4.2`);
});

async function answerTo(words: readonly string[]): Promise<JsonResult['headline'] & JsonResult['answer']> {
  const { out } = await perform([...words, '--json']);
  const { headline, answer } = JSON.parse(out) as JsonResult;
  return { ...headline, ...answer };
}

test('`upgrade` says what it guessed and what it did not check', async () => {
  const definitions = fileWith(
    'unversioned.json',
    '{ "queues": [{ "name": "q", "vhost": "/", "durable": true }] }',
  );
  const words = ['upgrade', '--to', '4.3', '--definitions', definitions, '--nodes', 'solo', '--no-rehearsal'];
  const { caveats, gravity: rating } = await answerTo(words);
  expect(rating).toBe('unsure');
  expect(caveats).toEqual([
    'Assumed: RabbitMQ 3.10.',
    expect.stringContaining('Not rehearsed'),
    expect.stringContaining('is a guess. Set it with --from.'),
    'Not in the input, so not checked: settings (--conf), clients.',
  ]);
  expect((await answerTo([...words, '--from', '4.2'])).caveats.join(' ')).not.toContain('guess');
  const unversioned = fileWith('unversioned.yaml', 'name: old\nnodes: [solo]\n');
  const ofScenario = await answerTo(['upgrade', unversioned, '--to', '3.11', '--no-rehearsal']);
  expect(ofScenario.caveats.join(' ')).toContain('3.10 is assumed');
});

test('if every strategy loses messages, `upgrade` gives the advice that `run` gives for the rehearsal', async () => {
  // A scenario with several clusters is not rehearsed with a second cluster, which would keep the messages.
  const file = fileWith(
    'transient.yaml',
    `name: transient
rabbitmq: "4.2"
nodes: [{ name: east1, cluster: east }, { name: west1, cluster: west }]
queues: [{ name: q, cluster: east }]
workloads:
  - { name: web, publish: { routing_key: q, via: east1, rate: 1/s, persistent: false, confirms: true, republish_unconfirmed: true } }
`,
  );
  const folder = inFolder('failing');
  const upgrade = await answerTo(['upgrade', file, '--to', '4.3', '--out', folder]);
  const run = await answerTo(['run', `${folder}/node-by-node-as-above.yaml`, '--report', 'none']);
  expect(upgrade.kind).toBe('loses_messages');
  expect(upgrade.do_this?.sentence).toMatch(/persistent|quorum queue/);
  expect(upgrade.do_this?.sentence).toBe(run.do_this?.sentence);
});
