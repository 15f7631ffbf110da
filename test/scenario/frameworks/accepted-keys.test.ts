// Every key that a framework accepts has its effect, or a caveat says that it has none.
import { describe, expect, test } from 'vitest';
import { listFrameworkCaveats } from '../../../sim/output/caveats/framework-caveats.ts';
import { createBlankContext } from '../../../sim/scenario/build/frameworks.ts';
import { FRAMEWORKS } from '../../../sim/scenario/frameworks/frameworks.ts';
import { readValues } from '../../../sim/scenario/frameworks/written-settings.ts';
import { hashText } from '../../../sim/kernel/digest.ts';
import { loadText } from '../../simulation.ts';
import { simulateResult } from '../../language/one-run.ts';

const VALUES = [true, false, 2, 12, 'quorum', 'topic'];

function listCaveats(client: string, role: string, keys: readonly string[]): readonly string[] {
  const settings = JSON.stringify(
    Object.fromEntries(keys.map((key) => [key.replaceAll('*', 'jobs'), 'sesame'])),
  );
  const own = role === 'consume' ? 'queue: jobs' : 'routing_key: jobs, rate: 1/s, stop: 2s';
  const text = `name: keys
nodes: [mq]
queues: [{ name: jobs }]
workloads: [{ name: app, ${role}: { client: ${client}, ${own}, settings: ${settings} } }]`;
  return listFrameworkCaveats(loadText('keys.yaml', text)[0]!).filter((each) => each.includes('settings'));
}

describe.each(Object.entries(FRAMEWORKS))('%s', (client, framework) => {
  const { irrelevant, unmodelled, keys, sections = [] } = framework;

  test.each(['consume', 'publish'])(
    'a caveat names each key that "%s" ignores, without its value',
    (role) => {
      const listSilent = (entries: readonly string[], words: string): readonly string[] =>
        entries.filter((entry) => {
          const caveats = listCaveats(client, role, [entry]);
          return caveats.length !== 1 || !caveats[0]!.includes(words) || caveats[0]!.includes('sesame');
        });
      expect(listSilent(unmodelled, 'are not modelled')).toEqual([]);
      expect(
        listSilent(
          irrelevant.filter((each) => !unmodelled.includes(each)),
          'have no effect',
        ),
      ).toEqual([]);
    },
  );

  test('each modelled key is read', () => {
    const read = new Set(sections.map(({ selector }) => selector));
    for (const { describe: describeSection } of sections)
      describeSection?.('jobs', (key) => void read.add(key));
    const context = { ...createBlankContext('jobs'), refusesTransientQueues: true };
    // Many keys are only read with certain values of others.
    for (let round = 0; round < 300; round += 1) {
      const written = Object.entries(keys).flatMap(([key, { type }]) => {
        const valid = VALUES.filter((each) => type.safeParse(each).success);
        const value = valid[Number.parseInt(hashText(key + round).slice(0, 4), 16) % (valid.length + 1)];
        return value === undefined ? [] : [{ path: [key], name: key, key, value }];
      });
      const values = new Proxy(readValues(framework, written), {
        get: (all, key: string) => read.add(key) && all[key],
      });
      framework.planConsumer(values, context);
      framework.planPublisher(values, context);
    }
    expect(Object.keys(keys).filter((key) => !read.has(key) && keys[key]!.onlyDefault !== true)).toEqual([]);
  });
});

test('harmless keys share one caveat', () => {
  expect(listCaveats('celery', 'consume', ['task_serializer', 'result_backend', 'result_expires'])).toEqual([
    'These framework settings have no effect on the simulation: task_serializer and result_*.',
  ]);
});

describe('broker_pool_limit', () => {
  const OUT = 'client: celery, routing_key: parcels, stop: 7m';
  const IN = 'client: celery, queue: orders, publish: { routing_key: parcels }';
  const run = (workloads: string, more = '') =>
    simulateResult(`rabbitmq: "3.13"
nodes: [mq]
links: [{ between: all, clients: { idle_timeout: 60s } }]
queues: [{ name: orders }, { name: parcels }]
workloads: [${workloads}, { name: packer, consume: { queue: parcels, heartbeat: 10s } }]
${more}`);

  test.each(
    [
      `{ name: desk, publish: { ${OUT}, rate: 0.5/min, settings: { SETTING } } }`,
      `{ name: desk, publish: { ${OUT}, rate: 0.5/min, messages: 3, settings: { SETTING } } }`,
      `{ name: shop, publish: { routing_key: orders, rate: 0.5/min, stop: 7m, heartbeat: 10s } },
       { name: desk, service: { ${IN}, settings: { broker_heartbeat: 10, SETTING } } }`,
    ].flatMap((workloads) => ['0', 'None', '10'].map((limit) => [limit, workloads])),
  )('%s decides whether an idle connection is reused', (limit, workloads) => {
    const { scorecard } = run(workloads.replace('SETTING', `broker_pool_limit: ${limit}`));
    expect(scorecard.lost > 0).toBe(limit === '10');
    if (limit !== '10') expect(scorecard).toMatchObject({ refused: 0, not_recovered: 0 });
  });

  test.each([false, true])('without a pool and with confirms %s, an alarm only delays', (confirms) => {
    const { scorecard, messages } = run(
      `{ name: desk, publish: { client: celery, routing_key: parcels, rate: 1/s, stop: 20.5s, confirms: ${confirms}, settings: { broker_pool_limit: 0 } } }`,
      'chaos: [{ at: 5.5s, fill_memory: mq, for: 10s }]',
    );
    expect([scorecard.lost, messages.delivered]).toEqual([0, 21]);
  });
});
