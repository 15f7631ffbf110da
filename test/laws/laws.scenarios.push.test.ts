import { describe, expect, test } from 'vitest';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { drawIncident } from '../../bench/laws/incidents/draw.ts';
import { listUndrawnKeys } from '../../bench/laws/incidents/further-keys.ts';
import { listSchemaValues } from '../../bench/laws/incidents/schema-keys.ts';
import { answerLaws, applyLaws } from '../../bench/laws/laws.ts';
import { AnswerTrial } from '../../bench/laws/trial.ts';

test('a seeded sample of incidents meets every law, and breaks none', () => {
  const laws = Object.keys(answerLaws);
  const findings = [0, 1, 2, 3, 4, 5, 6, 7].map((index) =>
    applyLaws(new AnswerTrial(drawIncident(1, index).text, { isSampled: index > 1 }), laws),
  );
  expect(findings.flatMap(({ violations }) => violations)).toEqual([]);
  expect(new Set(findings.flatMap(({ applied }) => applied))).toEqual(new Set(laws));
});

describe('the generator', () => {
  test('takes the values of a key from its type', () => {
    expect(listSchemaValues('workloads.consume.resubscribe')).toEqual([true, false, 'never']);
    expect(listSchemaValues('workloads.consume.reconnect')).toEqual(['never', '2s', '5s', '20s']);
    expect(listSchemaValues('queues.declare_on')).toEqual([]);
  });

  test('lists the keys that no incident has', () => {
    const undrawn = listUndrawnKeys([drawIncident(1, 0).data]);
    expect(undrawn).toEqual(expect.arrayContaining(['matrix', 'workloads.consume.handler', 'chaos.kubectl']));
    expect(undrawn).not.toContain('workloads.publish.rate');
  });
});

describe('the laws refute', () => {
  const text = `name: two-steps
nodes: [oak]
queues: [{ name: mails, backlog: 20 }]
workloads: [{ name: mailer, consume: { queue: mails, start: 10s } }]
chaos:
  - { at: 1s, freeze: oak, for: 1s }
  - { at: 4s, rabbitmqctl: purge_queue mails }
`;
  const judge = (edit: (answer: RunAnswer) => RunAnswer): readonly string[] => {
    class FalseTrial extends AnswerTrial {
      override get result(): RunResult {
        return { ...super.result, answer: edit(super.result.answer) };
      }
    }
    return applyLaws(new FalseTrial(text), ['complete', 'sound']).violations.map(({ law }) => law);
  };
  const blame =
    (...lines: readonly number[]) =>
    (answer: RunAnswer): RunAnswer => {
      const links = lines.map((line) => ({ ...answer.chain!.links[0]!, fault: { line, time: 0 } }));
      return { ...answer, chain: { ...answer.chain!, links } };
    };

  test.each([
    ['no true answer', [7], []],
    ['an omitted step', [], ['complete']],
    ['a blamed bystander', [6, 7], ['sound']],
  ])('%s', (_, lines, broken) => {
    expect(judge(blame(...lines))).toEqual(broken);
  });
});

test('two instances that an alarm blocks answer like two workloads', () => {
  const trial = new AnswerTrial(`name: blocked
nodes: [oak]
queues: [{ name: mails }]
workloads: [{ name: web, count: 2, publish: { routing_key: mails, rate: 1/s, stop: 20s, confirms: true } }]
chaos: [{ at: 1s, fill_disk: oak }]
`);
  expect(applyLaws(trial, ['equivalent'])).toEqual({ applied: ['equivalent'], violations: [], tallies: [] });
});

test('a queue is drawn with the majority that it regains when a dead member is forgotten', () => {
  const trial = new AnswerTrial(`name: forgotten
rabbitmq: "4.3"
nodes: [oak, ash]
queues: [{ name: mails, type: quorum, declare_on: ash }]
workloads: [{ name: web, publish: { routing_key: mails, via: ash, rate: 2/s, stop: 20s, confirms: true } }]
chaos:
  - { at: 3s, kill: oak, for: 15s }
  - { at: 8s, rabbitmqctl: forget_cluster_node rabbit@oak, on: ash }
`);
  expect(trial.report.queueLanes[0]!.majorities!.at(-1)).toMatchObject({
    members: ['ash'],
    withMajority: ['ash'],
  });
  expect(applyLaws(trial, ['witnessed', 'live']).violations).toEqual([]);
});
