/** A sound setup for tests of `survives`, flows and coverage, and the means to edit it as a pull request would. */
import type { CaseReport, TestReport } from '../../../../sim/commands/test/report.ts';
import { fileWith, perform } from '../captured.ts';

export type TextEdit = readonly [from: string, to: string];

const SHOP = `name: shop
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
exchanges:
  - { name: events, type: topic }
  - { name: dlx, type: fanout }
queues:
  - { name: billing, type: quorum, declare_on: mq1 }
  - { name: audit, type: quorum, declare_on: mq3 }
  - { name: dead, type: quorum, declare_on: mq2 }
bindings:
  - { source: events, destination: billing, routing_key: order.paid }
  - { source: events, destination: audit, routing_key: "#" }
  - { source: dlx, destination: dead }
policies:
  - { name: work, pattern: ^billing$, definition: { dead-letter-exchange: dlx, dead-letter-strategy: at-least-once, overflow: reject-publish } }
workloads:
  - name: api
    publish: { exchange: events, routing_key: [order.created, order.paid], via: [mq1, mq2, mq3], rate: 1/s, stop: 8s, confirms: true, republish_unconfirmed: true, heartbeat: 5s }
  - name: biller
    consume: { queue: billing, via: [mq2, mq3, mq1], prefetch: 10, processing_time: 50ms, heartbeat: 5s, dedupe: true }
  - name: auditor
    consume: { queue: audit, via: [mq3, mq1, mq2], prefetch: 20, heartbeat: 5s }
`;

/** Writes the file. Each edit replaces every occurrence of its text, and must have one. */
export function writeShop(file: string, expect: string, ...edits: readonly TextEdit[]): string {
  const text = edits.reduce((sofar, [from, to]) => {
    if (!sofar.includes(from)) throw new Error(`the setup has no "${from}"`);
    return sofar.replaceAll(from, to);
  }, SHOP);
  return fileWith(file, `${text}expect: ${expect}\n`);
}

export async function testOne(...args: readonly string[]): Promise<CaseReport & { readonly code: number }> {
  const { code, out, err } = await perform(['test', ...args, '--json', '--no-remedies', '--jobs', '1']);
  const report = (JSON.parse(out) as TestReport).files[0]!.cases[0];
  if (report === undefined) throw new Error(err);
  return { ...report, code };
}

export const edits = {
  typo: ['routing_key: order.paid }', 'routing_key: order.payed }'],
  deletedBinding: ['  - { source: events, destination: billing, routing_key: order.paid }\n', ''],
  widenedBinding: ['routing_key: order.paid }', 'routing_key: "order.*" }'],
  theft: ['queue: audit, via', 'queue: [audit, billing], via'],
  noOverflow: [', overflow: reject-publish', ''],
  moreInstances: ['  - name: biller\n', '  - name: biller\n    count: 3\n'],
  newSubscriber: [
    'workloads:\n',
    'workloads:\n  - name: mailer\n    consume: { queue: mail, via: [mq1, mq2, mq3], prefetch: 5, declare: { type: quorum }, bind: [{ exchange: events, routing_key: order.paid }] }\n',
  ],
} as const satisfies Record<string, TextEdit>;
