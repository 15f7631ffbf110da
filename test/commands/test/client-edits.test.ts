// Which edits since a baseline can explain that a client waits longer.
import { expect, test } from 'vitest';
import { ClientEdits } from '../../../sim/commands/test/client-edits.ts';

const PACKER = { 'workloads.packer': '', 'workloads.packer.consume.queue': 'orders' };
const REST = { 'queues.orders': '', 'workloads."a.b"': '', 'expect.lost': '0' };
const MAILER = { 'queues.mail': '', 'workloads.mailer': '', 'workloads.mailer.consume.queue': 'mail' };

test.each([
  [{}, []],
  [{ 'expect.lost': '1', 'bindings: { source: x, destination: mail }': '' }, []],
  [{ 'workloads.packer.count': '3' }, []],
  [{ 'workloads.packer.consume.reconnect': '9s' }, ['packer']],
  [{ 'workloads."a.b".consume.via': 'mq1' }, ['a.b']],
  [{ 'queues.orders.type': 'classic' }, ['packer', 'a.b']],
  [{ net_ticktime: '300s' }, ['packer', 'a.b']],
  [{ 'workloads.*': '2,000 settings (digest 1)' }, ['packer', 'a.b']],
])('a new client beside %j', (edit, affected) => {
  const edits = new ClientEdits({ ...PACKER, ...REST }, { ...PACKER, ...REST, ...MAILER, ...edit });

  expect(['packer', 'a.b'].filter((name) => edits.affects([name]))).toEqual(affected);
});

test('a client that replaces another may be that one, edited', () => {
  const edits = new ClientEdits({ ...PACKER, ...REST }, { ...REST, ...MAILER });
  expect(edits.affects(['mailer'])).toBe(true);
});

test('without the settings, any client may have been edited', () => {
  const edits = new ClientEdits(undefined, PACKER);
  expect(edits.affects(['packer'])).toBe(true);
});
