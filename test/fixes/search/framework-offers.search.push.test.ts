// A setting that an explanation can cite is a candidate in each framework's spelling too.
import { expect, test } from 'vitest';
import { type Repair, repairs } from '../../../sim/catalog/rules/repairs.ts';
import { declareSettings, FRAMEWORKS } from '../../../sim/scenario/frameworks/frameworks.ts';
import type { SettingContext } from '../../../sim/scenario/settings/setting.ts';
import { listOffered } from './list-offers.ts';

/** These name a part of the application, which has no other value to return to. */
const WITHOUT_DEFAULT = ['UseDelayedRedelivery', 'error-handler-definition'];

test.each(Object.entries(FRAMEWORKS))('advice can change each citable setting of %s', (client, { keys }) => {
  const changeable = [{ client, queue: 'q' }, { client }]
    .flatMap((siblings) => Object.values(declareSettings({ siblings } as unknown as SettingContext)))
    .flatMap((setting) => (setting.owner === 'nobody' ? [] : setting.frameworkKey));
  const citable = Object.entries<Repair>(repairs)
    .filter(([, repair]) => repair !== 'given')
    .flatMap(([general]) => [general, `declare.${general}`, `declare.arguments.${general}`])
    .flatMap((general) => Object.keys(keys).filter((key) => keys[key]!.decides?.includes(general)));
  expect(citable).not.toEqual([]);
  expect(citable.filter((key) => ![...changeable, ...WITHOUT_DEFAULT].includes(key))).toEqual([]);
});

const pair = (consumer: string, more: string, publisher = 'confirms: true') => `rabbitmq: "3.13"
nodes: [n1, n2, n3]
workloads:
  - { name: survey, publish: { via: n2, routing_key: tiles, start: 1s, rate: 1/s, stop: 12s, ${publisher} } }
  - { name: painter, consume: { queue: tiles, ${consumer} } }
${more}`;
const DEPLOYMENT = 'chaos: [{ at: 3s, restart_client: painter, downtime: 6s }]';
const KILL = 'chaos: [{ at: 3s, kill: n1 }]';

test.each([
  ['masstransit', '{ AutoDelete: true }', 'lost', 'AutoDelete=false'],
  ['masstransit', '{ Exclusive: true }', 'lost', 'Exclusive=false'],
  ['masstransit', '{ SetQueueArgument: { x-max-length: 2 } }', 'dropped', 'SetQueueArgument.x-max-length='],
  ['nestjs', '{ queueOptions: { autoDelete: true } }', 'lost', 'queueOptions.autoDelete=false'],
  [
    'nestjs',
    '{ queueOptions.arguments.x-message-ttl: 1000 }',
    'dropped',
    'queueOptions.arguments.x-message-ttl=',
  ],
  ['golevelup', '{ queueOptions.messageTtl: 1000 }', 'dropped', 'queueOptions.messageTtl='],
] as const)('%s with %s is offered another value', (client, settings, kind, change) => {
  const offers = listOffered(pair(`client: ${client}, settings: ${settings}`, DEPLOYMENT), kind);
  expect(offers.join('\n')).toContain(`workloads.painter.consume.settings.${change}`);
});

test.each([
  ['masstransit', 'SetQuorumQueue=true'],
  ['celery', 'task_default_queue_type=quorum'],
  ['nestjs', 'queueOptions.arguments.x-queue-type=quorum'],
])('a queue that only %s declares can become a quorum queue', (client, change) => {
  const offers = listOffered(pair(`client: ${client}, via: [n1, n2]`, KILL), 'wait');
  expect(offers.join('\n')).toContain(`workloads.painter.consume.settings.${change}`);
});

test('every declaration of the queue changes with it', () => {
  const client = 'client: nestjs, settings: { queueOptions.autoDelete: true }';
  const text = pair(client, `queues: [{ name: tiles, auto_delete: true }]\n${DEPLOYMENT}`, client);
  const offers = listOffered(text, 'lost').filter((each) => /auto_?delete/i.test(each));
  expect(offers).not.toEqual([]);
  for (const offer of offers) expect(offer.match(/auto_?delete=false/gi)).toHaveLength(3);
});

test('a publisher that does not await its confirms is told to', () => {
  const chaos = 'chaos: [{ at: 3s, freeze: n2, for: 3s }, { at: 5500ms, kill: n2, for: 2s }]';
  const offers = listOffered(
    pair('declare: { durable: true }', chaos, 'client: masstransit, settings: { SetAwaitAck: false }'),
    'lost',
  );
  expect(offers).toContain('workloads.survey.publish.settings.SetAwaitAck=true');
});
