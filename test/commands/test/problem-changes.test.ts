// A baseline judges each service by its own problems.
import { expect, test } from 'vitest';
import { listProblemCosts } from '../../../sim/commands/test/problem-changes.ts';
import { listSetupRegressions } from '../../../sim/commands/test/regressions.ts';
import { ServiceMatches } from '../../../sim/commands/test/service-matches.ts';
import type { StoredProblem, StoredService } from '../../../sim/commands/test/stored-problems.ts';
import type { Tolerances } from '../../../sim/commands/test/tolerance.ts';

function define(name: string, source?: string, more: Partial<StoredService> = {}): StoredService {
  const kind = source === undefined ? 'publisher' : 'subscriber';
  return {
    kind,
    name,
    workloads: [name],
    clients: 1,
    due: 100,
    ...(source && { sources: [source] }),
    ...more,
  };
}

/** Two systems that share no message. */
const SERVICES = [define('shop'), define('packer', 'shop'), define('cron'), define('reporter', 'cron')];
const BEHIND_PROXY = SERVICES.map((each) => ({ ...each, proxies: ['lb'] }));

/** Each seed is written as `wait packer 43, lost reporter 2`. */
function parseSeed(text: string): readonly StoredProblem[] {
  return text
    .split(', ')
    .filter(Boolean)
    .map((each) => {
      const [kind, service, size] = each.split(' ') as [StoredProblem['kind'], string, string];
      const sized = size === 'never' ? { size: 30, end: 'never' as const } : { size: Number(size) };
      return { kind, service, ...sized, ...(sized.size >= 10 && { substantial: true }) };
    });
}

function listRegressions(
  before: string,
  after: string,
  {
    was = SERVICES,
    is = was,
    allowsForRates = false,
    edited = '',
  }: { was?: StoredService[]; is?: StoredService[]; allowsForRates?: boolean; edited?: string } = {},
): readonly string[] {
  const now = after.split(' | ').map(parseSeed);
  const runs = before
    .split(' | ')
    .map((text, nth) => ({ seed: nth + 1, before: parseSeed(text), after: now[nth]! }));
  const services = new ServiceMatches(
    was,
    is,
    (name) => name,
    (workloads) => workloads.includes(edited),
  );
  const costs = listProblemCosts(runs, services, { allowsForRates, ignoredColumns: [], endsBetter: false });
  return costs.filter(({ excuse }) => excuse === undefined).map(({ text }) => text);
}

test.each([
  [
    'wait packer 1, wait reporter 43',
    'wait packer 43, wait reporter 43',
    'client "packer" waits 43 s (was 1 s)',
  ],
  [
    'wait packer 1, wait reporter 43',
    'wait packer 6, wait reporter 43',
    'client "packer" waits 6 s (was 1 s)',
  ],
  [
    'wait packer 9, wait reporter never',
    'wait packer never, wait reporter never',
    'client "packer" waits without end (was 9 s)',
  ],
  ['lost reporter 500', 'lost reporter 500, lost packer 1', 'client "packer" has 1 lost (was 0)'],
  // A gain in an unrelated system excuses no cost.
  ['lost reporter 50', 'wait packer 43', 'client "packer" waits 43 s (was 0 s)'],
  ['wait shop 44', 'wait packer 43', 'client "packer" waits 43 s (was 0 s)'],
  ['lost packer 50', 'dropped packer 5', 'client "packer" has 5 dropped (was 0)'],
  [
    'wait packer 40 | wait packer 2 | wait packer 2 | wait packer 2',
    'wait packer 40 | wait packer 40 | wait packer 40 | wait packer 40',
    null,
  ],
  ['wait packer 2 | wait packer 2', 'wait packer 2 | wait packer 40', 'client "packer" waits 40 s (was 2 s)'],
])('from "%s" to "%s" is a regression', (before, after, text) => {
  expect(listRegressions(before, after)).toEqual([text ?? expect.stringContaining('40 s on average')]);
});

test.each([
  ['wait packer 40', 'wait packer 43'],
  ['', 'wait packer 0.9, duplicates packer 2'],
  ['lost packer 50', 'wait shop 43'],
  ['wait packer 85', 'wait packer 3, wait shop 3'],
  ['wait packer 2 | wait packer 40', 'wait packer 40 | wait packer 2'],
  ['', 'late packer 9'],
  // The first seed did not have this service.
  [' | lost standby 5', ' | lost standby 5'],
])('from "%s" to "%s" is none', (before, after) => {
  expect(listRegressions(before, after)).toEqual([]);
});

test('a new service may have what a failover costs its peers, and no more', () => {
  const is = [...SERVICES, define('mailer', 'shop', { prefetch: 10 })];
  const judge = (after: string) =>
    listRegressions('wait packer 20, wait reporter 90', `wait packer 20, wait reporter 90, ${after}`, { is });
  expect(['wait mailer 20', 'duplicates mailer 10'].flatMap(judge)).toEqual([]);
  expect(['wait mailer 90', 'lost mailer 1', 'duplicates mailer 11'].flatMap(judge)).toEqual([
    'new client "mailer" waits 90 s',
    'new client "mailer" has 1 lost',
    'new client "mailer" has 11 duplicates',
  ]);
});

test('only other clients change whom a proxy sends to the faulty node', () => {
  const moved = ['wait reporter 80', 'wait packer 80'] as const;
  expect(listRegressions(...moved, { was: BEHIND_PROXY })).toHaveLength(1);
  const judgeBeside = (proxy: string, edited?: string) =>
    listRegressions(...moved, {
      was: BEHIND_PROXY,
      is: [...BEHIND_PROXY, define('web', undefined, { proxies: [proxy] })],
      ...(edited && { edited }),
    }).length;
  expect([judgeBeside('lb'), judgeBeside('other'), judgeBeside('lb', 'packer')]).toEqual([0, 1, 1]);
});

test('beside a new client, a short wait counts only for a service that was edited', () => {
  const is = [...SERVICES, define('web')];
  const judge = (edited: string, seconds: number) =>
    listRegressions('wait packer 1, wait reporter 43', `wait packer ${seconds}, wait reporter 43`, {
      is,
      edited,
    }).length;
  expect([judge('reporter', 6), judge('packer', 6), judge('reporter', 43)]).toEqual([0, 1, 1]);
});

test('only a tolerance of its own metric excuses a problem that grew without a new maximum', () => {
  const problems = [{ kind: 'wait', column: 'outage', was: 40, is: 40, seed: 1, text: '' }] as const;
  const comparison = { verdict: 'worse', seeds: 4, columns: [], not_compared: [], problems } as const;
  const all: Tolerances[] = [{}, { duplicated: '3' }, { longest_without_delivery: '5' }];
  expect(all.map((each) => listSetupRegressions(comparison, each).length)).toEqual([1, 1, 0]);
});

test('a renamed publisher, and a consumer with a competitor, keep their figures', () => {
  const pair = define('a + packer', 'store', { workloads: ['a', 'packer'], clients: 2 });
  const is = [define('store'), pair, ...SERVICES.slice(2)];
  expect(listRegressions('lost shop 5', 'lost store 5', { is })).toEqual([]);
  expect(listRegressions('lost shop 5', 'lost store 50', { is })).toHaveLength(1);
  expect(
    new ServiceMatches(
      SERVICES,
      is,
      (name) => name,
      () => false,
    ).findSuccessor('packer'),
  ).toBe('a + packer');
});

test('where rates may change, a count may follow the traffic of its own service', () => {
  const is = SERVICES.map((each) => (each.name === 'packer' ? { ...each, due: 1_000 } : each));
  const judge = (name: string) =>
    listRegressions(`lost ${name} 5`, `lost ${name} 50`, { is, allowsForRates: true });
  expect([judge('packer').length, judge('reporter').length]).toEqual([0, 1]);
});
