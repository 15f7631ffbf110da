// The lines for a real cluster say all that was tested. test/fixes/advice/printed-lines.real.test.ts runs them on
// brokers.
import { expect, test } from 'vitest';
import { type Edits, listChanges } from '../../../sim/fixes/edits/edit.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { listMigrations } from '../../../sim/fixes/advice/migrations.ts';
import { loadText } from '../../simulation.ts';
import { offerRecipe, offerSettings } from '../offered-edits.ts';
import { listLines } from '../../../sim/output/fix-text/edit-lines.ts';

const load = (text: string, rabbitmq = '4.3') =>
  loadText('a.yaml', `name: a\nrabbitmq: "${rabbitmq}"\nnodes: [a]\n${text}`)[0]!;
const print = (edits: Edits): readonly string[] => listLines(edits).map(({ text }) => text);

const DECLARING = `workloads:
  - name: post
    consume:
      queue: mail
      declare: { type: quorum, arguments: { x-max-length: 9 } }
      bind: [{ exchange: amq.headers, arguments: { zone: 1 } }]`;

test('3.13 gets the words of rabbitmqadmin v1', () => {
  expect(print(offerRecipe(load(DECLARING, '3.13'), 'predeclared_queue'))[0]).toBe(
    `rabbitmqadmin declare queue name=mail durable=true queue_type=quorum 'arguments={"x-max-length":9}'`,
  );
});

test.each(['4.0', '4.2', '4.3'])(
  '%s gets the options of rabbitmqadmin v2, with all arguments',
  (rabbitmq) => {
    expect(print(offerRecipe(load(DECLARING, rabbitmq), 'predeclared_queue'))).toEqual([
      `rabbitmqadmin declare queue --name mail --durable true --type quorum --arguments '{"x-max-length":9}'`,
      `rabbitmqadmin declare binding --source amq.headers --destination-type queue --destination mail --routing-key '' --arguments '{"zone":1}'`,
    ]);
  },
);

test("a delivery limit reaches a client's own queue by policy, without a migration", () => {
  const scenario = load(DECLARING);
  const fixed = reread(scenario, listChanges(offerRecipe(scenario, 'delivery_limit')));
  expect(fixed.topology.policies).toMatchObject([
    { definition: { 'delivery-limit': 2, 'dead-letter-routing-key': 'mail.dead' } },
  ]);
  expect(listMigrations(scenario, fixed)).toEqual([]);
});

test('more nodes come with a line for the clients, and with unquoted names', () => {
  const lines = listLines(offerRecipe(load(DECLARING), 'three_nodes'));
  expect(lines.map(({ place }) => place)).toContain('clients');
  expect(lines.map(({ text }) => text)).toContain('cluster_formation.classic_config.nodes.1 = rabbit@a');
});

test.each([
  ['masstransit', 'ConsumerStopTimeout', 'options.ConsumerStopTimeout = TimeSpan.FromSeconds(300);'],
  ['celery', 'task_time_limit', 'task_time_limit = 300'],
  ['spring-boot', 'setShutdownTimeout', 'container.setShutdownTimeout(300000);'],
  ['symfony', 'retry_strategy.max_delay', 'retry_strategy: { max_delay: 300000 }'],
  ['nestjs', 'gracePeriod', 'gracePeriod: 300000'],
])('%s gets %s in its own unit', (client, key, line) => {
  const scenario = load(`queues: [{ name: mail }]
workloads: [{ name: post, consume: { queue: mail, client: ${client}, settings: { ${key}: 3s } } }]`);
  expect(print(offerSettings(scenario, new RegExp(`settings.${key}$`)))).toEqual([line]);
});

test('MassTransit sets Mandatory for each publish', () => {
  const scenario = load(
    'workloads: [{ name: desk, publish: { exchange: amq.fanout, client: masstransit, messages: 1 } }]',
  );
  expect(print(offerSettings(scenario, /Mandatory$/))).toEqual([
    expect.stringContaining('context.Mandatory = true'),
  ]);
});
