import { describe, expect, test } from 'vitest';
import type { ServiceNode } from '../../../sim/analysis/result/services.ts';
import { summariseChecks } from '../../../sim/output/checks/accepting-line.ts';
import { checkServices } from '../../../sim/analysis/checks/expect-services.ts';
import { keepUpperLimits } from '../../../sim/analysis/checks/varied-limits.ts';
import { describeCheck } from '../../../sim/output/checks/describe-check.ts';
import { loadText, simulate } from '../../simulation.ts';
import { CRASHES, TWO_PIPELINES } from '../../language/two-pipelines.ts';
import { formatAcceptingLine } from './accepting-line.ts';

const load = (expectation: string, rest = CRASHES) =>
  loadText('shop.yaml', `${TWO_PIPELINES}${rest}\nexpect: { ${expectation} }`)[0]!;

describe('the rows of a workload', () => {
  const { services } = simulate(load('', '')).result;
  const sound = services!.nodes.find(({ name }) => name === 'ledger')!;
  const inherit = (outcome: 'lost' | 'duplicates' | 'queued', count: number, origin = 'biller') => ({
    inherited: [{ outcome, count, origin }],
  });
  const wait = (until: number, end: 'recovered' | 'cut_short' | 'never') => ({
    wait: { from: 0, until, end },
  });
  const unknown = (cause: string) => ({
    held: false,
    observed: 'unknown',
    cause: expect.stringContaining(cause),
  });

  test.each<[string, readonly Partial<ServiceNode>[], object]>([
    [
      'unprocessed: 0',
      [inherit('lost', 2), inherit('lost', 3, 'shop')],
      { held: false, observed: 5, cause: 'This began at "shop" (3) and "biller" (2).' },
    ],
    [
      'unprocessed: 0',
      [inherit('queued', 2), inherit('duplicates', 2), { may_have_repeated_more: true }],
      { held: true },
    ],
    [
      'duplicates: 2',
      [inherit('lost', 3), inherit('duplicates', 2), { may_have_missed_more: true }],
      { held: true },
    ],
    ['unprocessed: 0', [{}, { may_have_missed_more: true }], unknown('cannot show')],
    [
      'unprocessed: "< 9"',
      [{ ...inherit('lost', 2), may_have_missed_more: true }],
      { held: false, observed: 'at least 2' },
    ],
    ['duplicates: 0', [{ may_have_repeated_more: true }], unknown('handler module')],
    ['unprocessed: 0', [{ due: 0 }], unknown('No message was due')],
    ['duplicates: 0', [], unknown('No message was due')],
    ['outage: 0', [{ due: 0 }], unknown('No message was due')],
    ['outage: 0', [{}, { due: 0 }], { held: true }],
    ['outage: "< 9s"', [wait(5, 'recovered'), wait(8, 'recovered')], { held: true, observed: '8 s' }],
    ['outage: "< 9s"', [wait(8, 'recovered'), wait(2, 'never')], { held: false }],
    ['outage: "< 9s"', [wait(8, 'recovered'), wait(2, 'cut_short')], { held: false }],
    ['outage: "< 9s"', [wait(20, 'recovered'), wait(0.1, 'cut_short')], { held: false }],
  ])('%s, with %j', (limit, rows, wanted) => {
    const graph = { ...services!, nodes: rows.map((row) => ({ ...sound, ...row })) };
    expect(
      checkServices(load(`workloads: { ledger: { ${limit} } }`).expect!.services!, graph).map(describeCheck),
    ).toMatchObject([wanted]);
  });
});

test('the answer is about the inherited damage, and not about a larger loss beside it', () => {
  const { failures, answer, scorecard } = simulate(
    load('workloads: { ledger: { unprocessed: 0, duplicates: 0 } }, other_damage: any'),
  ).result;
  expect(failures).toMatchObject([{ observed: 4, cause: 'This began at "biller".' }]);
  expect(answer.lead).toMatchObject({ count: 4, fails_workload: true, groups: [{ queue: 'orders' }] });
  expect(answer.why).toContain('"biller"');
  expect(scorecard.lost).toBe(12);
});

test('the answer is about the stall upstream, and not about a longer one beside it', () => {
  const chaos = 'chaos: [{ at: 2s, crash: counter, for: 30s }, { at: 3s, crash: biller, for: 14s }]';
  const { failures, answer } = simulate(
    load('workloads: { ledger: { outage: "< 5s" }, shop: { outage: 0 } }', chaos),
  ).result;
  expect(failures).toMatchObject([{ expected: 'ledger: outage < 5 s', observed: '14 s' }]);
  expect(answer.why).toContain('"biller" crashed');
});

test('the accepting line raises only the limit that failed', () => {
  const others = 'strict: true, lost: any, outage: any';
  const scenario = load(`${others}, workloads: { ledger: { unprocessed: 0, redelivered: 0 } }`);
  const { result, judgement } = simulate(scenario);
  const accepted = `${others}, workloads: { ledger: { unprocessed: "< 8", redelivered: 0 } }`;
  expect(formatAcceptingLine(scenario, [summariseChecks(result, judgement)])).toBe(`expect: { ${accepted} }`);
  expect(simulate(load(accepted)).result.verdict).toBe('passed');
});

test('varied faults keep upper limits only', () => {
  const scenario = load('workloads: { ledger: { unprocessed: 4, duplicates: "< 3", outage: any } }');
  expect(keepUpperLimits(scenario.expect!)?.services).toMatchObject([{ measure: 'duplicates' }]);
});

test.each([
  ['ledger.2: { outage: 0 }', 'is one instance'],
  ['shop: { unprocessed: 0 }', 'is a publisher'],
  ['shop: { duplicates: 0 }', 'is a publisher'],
  ['leger: { unprocessed: 0 }', 'leger'],
  ['ledger: { outage: "< 5" }', 'needs a unit'],
  ['ledger: { unprocessed: 0.5 }', 'whole number'],
])('%s is an error in each place', (entry, message) => {
  for (const place of ['@', 'any_of: [{ @ }]', 'under_faults: { @ }', 'under_faults: { kill: { @ } }'])
    expect(() => load(`survives: any_node, ${place.replace('@', `workloads: { ${entry} }`)}`)).toThrow(
      message,
    );
});

test('under_faults takes no lower limit for a workload', () => {
  expect(() =>
    load('survives: any_node, under_faults: { workloads: { ledger: { duplicates: "> 0" } } }'),
  ).toThrow('only upper limits');
});
