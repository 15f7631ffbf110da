/** Promise: a report follows a message through retries and services. */
import { expect, test } from 'vitest';
import { unpackFlow } from '../../reports/data/flow.ts';
import { findMessageById, formatMessageId } from '../../reports/trace/find-messages.ts';
import { listLegs } from '../../reports/trace/legs.ts';
import { renderReport } from '../../reports/write-report.ts';
import { MessageSteps } from '../../sim/output/report-data/steps/message-steps.ts';
import { selectWithSuccessors } from '../../sim/output/report-data/steps/step-log.ts';
import { checkPage, openTrace } from '../../bench/checker/page.ts';
import { loadText, simulate } from '../simulation.ts';

const [scenario] = loadText(
  'chain.yaml',
  `name: chain
rabbitmq: "4.1"
nodes: [oak]
queues: [{ name: orders }, { name: bills }]
workloads:
  - { name: till, publish: { routing_key: orders, messages: 2, confirms: true } }
  - { name: clerk, service: { queue: orders, fail_first: 1, retry: { mode: delay_queue }, publish: { routing_key: bills } } }
  - { name: books, consume: { queue: bills, fail_first: 1, error_queue: failed } }`,
);
const report = simulate(scenario!, { seed: 1, forReport: true }).report!('');
const LEGS = ['till-1', 'clerk-1', 'clerk-3', 'books-1'];

test.each(LEGS)('the trace of %s leads from the first publish to the error queue', (id) => {
  const flow = unpackFlow(report.flow, report.flow.bytes);
  const { legs } = listLegs(flow, findMessageById(flow, id));
  expect(legs.map((leg) => formatMessageId(flow, leg))).toEqual(LEGS);
});

test('a message that is retried does not end in a plain acknowledgement', () => {
  const { rows, describe } = openTrace(report, 'till-1')!;
  expect(rows.map((row) => describe(row).sentence).join('\n')).toMatch(
    /fails to process it[^]*republishes it as clerk-1[^]*acknowledges it/,
  );
  expect(checkPage(report)).toEqual([]);
});

test('the page draws the services, and lists the parked messages', async () => {
  const page = await renderReport(report, 'static');
  const services = page.matchAll(/<g data-service="(\w+)"[^]*?class="share"[^>]*>([^<]*)/g);
  expect(new Set(Array.from(services, ([, name, share]) => `${name}: ${share}`))).toEqual(
    new Set(['till: 2 of 2', 'clerk: 2 of 2', 'books: 0 of 2']),
  );
  expect(page).toContain('● 2 parked</text>');
  expect(page).toMatch(/class="cause"[^>]*>\s*<b\s*>2 parked</);
});

test('a sample keeps whole traces', () => {
  const steps = new MessageSteps();
  const publishers = [1, 2, 3];
  for (const publisher of publishers)
    for (const sequence of [1, 2, 3])
      steps.add(publisher, sequence, 0, 0, publisher === 1 ? undefined : [publisher - 1, sequence]);
  const isKept = selectWithSuccessors(
    steps,
    (publisher, sequence) => publisher === sequence,
    (publisher, sequence) => publisher === 3 && sequence === 2,
  );
  const kept = [1, 2, 3].map((sequence) => publishers.filter((publisher) => isKept(publisher, sequence)));
  expect(kept).toEqual([publishers, publishers, []]);
});
