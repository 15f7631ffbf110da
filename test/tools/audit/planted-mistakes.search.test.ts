// Promise: the mistakes that were planted in two real clusters are found, and each proof can be rerun.
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import type { AuditExamination } from '../../../sim/tools/audit/audit-finding.ts';
import { readSources } from '../../../sim/tools/readers/sources.ts';
import { loadText, simulate } from '../../simulation.ts';
import { snapshotFolder } from '../readers/management/snapshots.ts';
import { examined, getOnlyFinding, headlinesFor, provenIn } from './examined.ts';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';

type Mistake = readonly [kind: string, name: string, how: 'proven' | 'observed'];

const planted = {
  shop: [
    ['no_confirms', 'checkout', 'proven'],
    ['transient_messages', 'tracker', 'proven'],
    ['exclusive_reply_queues', 'storefront', 'observed'],
    ['no_heartbeat', 'ledger', 'proven'],
    ['auto_ack', 'mailer', 'proven'],
    ['unlimited_prefetch', 'stock-keeper', 'proven'],
    ['slow_consumer', 'stock-keeper', 'observed'],
    ['unsynchronised_mirrors', 'archive.invoices', 'proven'],
    ['unreplicated_queue', 'clicks', 'proven'],
    ['queue_without_consumer', 'clicks', 'observed'],
    ['leaders_on_one_node', 'rabbit1', 'observed'],
  ],
  parcels: [
    ['transient_messages', 'label-maker', 'proven'],
    ['no_confirms', 'scanner', 'proven'],
    ['no_heartbeat', 'scanner', 'proven'],
    ['connection_churn', 'returns', 'observed'],
    ['unseen_publisher_without_confirms', 'returns', 'observed'],
    ['auto_ack', 'sms-sender', 'proven'],
    ['unlimited_prefetch', 'invoicing', 'proven'],
    ['single_replica', 'customs', 'proven'],
    ['two_replicas', 'routes', 'proven'],
    ['unreplicated_queue', 'labels', 'proven'],
    ['queue_without_consumer', 'scans.export', 'observed'],
  ],
} as const satisfies Record<string, readonly Mistake[]>;

const examinations = new Map<string, Promise<AuditExamination>>();

function getExamination(name: keyof typeof planted): Promise<AuditExamination> {
  if (!examinations.has(name)) examinations.set(name, readSources([snapshotFolder(name)]).then(examined));
  return examinations.get(name)!;
}

/** What a reader of `watership run --json` would take for the cost. */
function readMetric(text: string, { messages, availability }: RunResult): number {
  if (/confirmed messages lost/.test(text)) return messages.confirmed_lost;
  if (/lost/.test(text)) return messages.confirmed_lost + messages.unconfirmed_lost;
  if (/redelivered/.test(text)) return messages.redelivered;
  if (/stuck/.test(text)) return messages.drained + messages.held_back;
  return Math.max(availability.longest_without_confirm ?? 0, availability.longest_without_delivery ?? 0);
}

describe.each(['shop', 'parcels'] as const)('%s', (cluster) => {
  test('every planted mistake is found, and nothing else is proven', async () => {
    const examination = await getExamination(cluster);
    const mistakes: readonly Mistake[] = planted[cluster];
    for (const [kind, name, how] of mistakes) {
      const { queues, clients, nodes, proven } = getOnlyFinding(examination, kind);
      const isNamed = [...queues, ...clients, ...nodes].includes(name);
      expect({ kind, isNamed, proven }).toEqual({ kind, isNamed: true, proven: how === 'proven' });
    }
    expect(provenIn(examination)).toHaveLength(mistakes.filter(([, , how]) => how === 'proven').length);
    expect(examination.skipped.filter(({ essential }) => essential)).toEqual([]);
  });

  test('each scenario reproduces its cost', async () => {
    for (const { kind, proof } of provenIn(await getExamination(cluster))) {
      const { scenario, cost } = proof!;
      const { result } = simulate(loadText('proof.yaml', scenario)[0]!);
      expect([kind, Math.round(10 * readMetric(cost.text, result)) / 10]).toEqual([kind, cost.amount]);
      expect(headlinesFor(kind, cost)).toContain(nameHeadline(result.headline));
      expect(scenario.split('\n').length).toBeLessThan(32);
    }
  });
});

test('the losses agree with kill -9 on the real clusters', async () => {
  const findCost = async (cluster: keyof typeof planted, kind: string): Promise<number> =>
    getOnlyFinding(await getExamination(cluster), kind).proof!.cost.amount;
  expect(await findCost('shop', 'unsynchronised_mirrors')).toBe(500);
  expect(Math.abs((await findCost('parcels', 'transient_messages')) / 421 - 1)).toBeLessThan(0.1);
});

test('a guessed link from a publisher to its queues is marked', async () => {
  const { message } = getOnlyFinding(await getExamination('shop'), 'no_confirms');
  expect(message).toContain('"mails" and "orders.new" are a guess');
});

test('partitions are skipped, not guessed, if the strategy is unknown', async () => {
  const partitionsIn = ({ clusters, skipped }: AuditExamination) => ({
    isTried: clusters[0]!.tried.some(({ failure }) => failure.includes('partition')),
    remark: skipped.find(({ kind }) => kind === 'partition_handling')?.message,
  });
  expect(partitionsIn(await getExamination('shop'))).toEqual({
    isTried: false,
    remark: expect.stringContaining('rabbitmq.conf') as string,
  });
  expect(partitionsIn(await getExamination('parcels'))).toEqual({ isTried: true, remark: undefined });
});
