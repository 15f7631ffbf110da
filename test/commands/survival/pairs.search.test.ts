// A sample of `npm run bench -- pairs`, with the combinations that were once judged wrongly.
import { expect, test } from 'vitest';
import { buildPairCase, drawPairCases } from '../../../bench/pairs/cases.ts';
import { measurePairCoverage } from '../../../bench/pairs/cover.ts';
import type { Features } from '../../../bench/pairs/features.ts';
import { scorePairCase } from '../../../bench/pairs/score.ts';
import { SurvivalGrid } from '../../../sim/commands/survival/grid.ts';
import { findColumnHazards } from '../../../sim/analysis/problems/unavoidable-hazards.ts';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';
import { loadText, simulate } from '../../simulation.ts';
import { summariseWaitCauses } from '../../analysis/summarise-wait-causes.ts';

const PLAIN: Features = {
  queue: 'quorum',
  release: '4.2',
  retry: 'none',
  deadLetters: 'none',
  framework: 'none',
  batch: false,
  protocol: 'amqp091',
  federation: 'none',
  shovel: false,
  chain: false,
  rpc: false,
  haproxy: false,
  zones: false,
  kubernetes: false,
};

test('the setups of a seed are valid scenarios, and cover every valid pair', () => {
  const cases = drawPairCases(1, 0);
  const features = cases.map((each) => each.features);
  expect(measurePairCoverage(features).missing).toEqual([]);
  expect(measurePairCoverage(features.slice(0, -1)).missing).not.toEqual([]);
  for (const { sound, broken } of cases) {
    expect(broken).not.toBe(sound);
    for (const text of [sound, broken]) expect(loadText('pair.yaml', text)).toHaveLength(1);
  }
});

test.each<[string, Partial<Features>]>([
  [
    'retries return to another service',
    { retry: 'delay_queue', deadLetters: 'exchange', chain: true, protocol: 'mqtt' },
  ],
  [
    'the stream is read from its end',
    { queue: 'stream', retry: 'countdown', deadLetters: 'error_queue', shovel: true },
  ],
  ['the proxy has one server', { queue: 'stream', haproxy: true, batch: true, rpc: true, kubernetes: true }],
  [
    'the queue has no mirrors',
    { queue: 'mirrored', release: '3.13', framework: 'masstransit', federation: 'queue' },
  ],
])('a sound setup survives, unless %s', (mistake, features) => {
  expect(scorePairCase(buildPairCase('sample', { ...PLAIN, ...features }, mistake))).toMatchObject({
    alarms: [],
    falseLosses: [],
    falsePasses: [],
    caughtBy: expect.any(String),
  });
});

test('a split-brain is accepted by name while the consumer still retries on its own side', () => {
  const features: Features = {
    ...PLAIN,
    release: '3.12',
    framework: 'golevelup',
    queue: 'mirrored',
    retry: 'delay_queue',
    deadLetters: 'error_queue',
    protocol: 'mqtt',
    haproxy: true,
  };
  // The name seeds the setup.
  const { sound } = buildPairCase('pairs-8452-54', features, 'the queue has no mirrors');
  const grid = new SurvivalGrid(loadText('pair.yaml', sound)[0]!);
  const run = simulate(grid.stageFault(grid.findFault('freeze:core-1')));
  expect(findColumnHazards(run, 'stuck')).toEqual(['mnesia_split_brain']);
});

test('a split-brain is accepted by name if it strands a federation link late in a short run', () => {
  const features: Features = {
    ...PLAIN,
    release: '3.12',
    framework: 'spring-cloud-stream',
    deadLetters: 'consumed',
    federation: 'exchange',
    shovel: true,
    haproxy: true,
  };
  const { sound } = buildPairCase('pairs-90437-15', features, 'the shovel does not wait for confirms');
  const grid = new SurvivalGrid(loadText('pair.yaml', sound)[0]!);
  const run = simulate(grid.stageFault(grid.findFault('isolate:edge-2')));
  expect(findColumnHazards(run, 'stuck')).toEqual(['mnesia_split_brain']);
});

test.each(['isolate:core-0', 'power_off:core-0'])(
  'after %s, a run waits until dead letters are resent',
  (fault) => {
    const features: Features = {
      ...PLAIN,
      release: '3.11',
      retry: 'dead_letter_loop',
      framework: 'spring-cloud-stream',
      protocol: 'amqp10',
      federation: 'queue',
    };
    const { sound } = buildPairCase('pairs-9617-37', features, 'retries return at most once');
    const grid = new SurvivalGrid(loadText('pair.yaml', sound)[0]!);
    const { work } = simulate(grid.stageFault(grid.findFault(fault))).result;
    expect(work).toMatchObject({ waiting: 0, gone: 0 });
  },
);

test('a consumer waits because the first publishes of its service are nacked (QQ-10)', () => {
  const features: Features = {
    ...PLAIN,
    release: '3.10',
    queue: 'mirrored',
    retry: 'requeue',
    batch: true,
    protocol: 'stomp',
    chain: true,
    rpc: true,
  };
  const { sound } = buildPairCase('pairs-8452-60', features, 'the queue has no mirrors');
  const listRules = (text: string) => {
    const grid = new SurvivalGrid(loadText('pair.yaml', text)[0]!);
    const { result } = simulate(grid.stageFault(grid.findFault('kill:core-0')));
    return summariseWaitCauses(result).map(({ rule }) => rule);
  };
  expect(listRules(sound)).toEqual([]);
  // The first batch now ends after the fault.
  expect(listRules(sound.replace('timeout: 1500ms', 'timeout: 2s'))).toEqual(['QQ-10']);
});

test.each(['the shovel does not wait for confirms', 'federation does not acknowledge'])(
  'a note says that %s',
  (mistake) => {
    const { sound, broken } = buildPairCase(
      'sample',
      { ...PLAIN, shovel: true, federation: 'queue' },
      mistake,
    );
    const notes = [sound, broken].map(
      (text) =>
        findSetupRisks(loadText('pair.yaml', text)[0]!).risks.filter(
          ({ kind }) => kind === 'unconfirmed_link',
        ).length,
    );
    expect(notes).toEqual([0, 1]);
  },
);
