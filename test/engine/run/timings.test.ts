import { describe, expect, test } from 'vitest';
import { RandomStreams } from '../../../sim/kernel/random.ts';
import { TimingDraws } from '../../../sim/engine/run/timings.ts';
import { createLinkLookup } from '../../../sim/engine/run/topology.ts';
import type { Timings } from '../../../sim/scenario/model.ts';
import { getVersion } from '../../../sim/catalog/versions/versions.ts';
import { loadText } from '../../simulation.ts';

function median(draw: () => number): number {
  return Array.from({ length: 1001 }, draw).toSorted((a, b) => a - b)[500]! / 1e6;
}

describe('default timings', () => {
  const oldest = getVersion('3.10');
  const timings = { ...oldest.timings, reconnect: null };
  const draws = new TimingDraws(timings, new RandomStreams('1'), oldest).drawForNode('rabbit1');

  test('default timings are the medians of recorded runs on a quiet machine', () => {
    // Measured medians: 1.76 s from `start` to distribution, and 3.43 s from there to Mnesia's start; 0.39 s and
    // 0.147 s for `start_app`; 0.337 s and 0.073 s for `stop_app`.
    expect(median(() => draws.vmBootUs())).toBeCloseTo(1.76, 1);
    expect(median(() => draws.firstAppBootUs())).toBeCloseTo(3.43, 1);
    expect(median(() => draws.appBootUs())).toBeCloseTo(0.39, 2);
    expect(median(() => draws.listenersUs())).toBeCloseTo(0.147, 2);
    expect(median(() => draws.appStopUs())).toBeCloseTo(0.073, 2);
    expect(median(() => draws.cliUs())).toBeCloseTo(0.337, 2);
  });

  test('a host that is slow to stop for its strategy is also slow to start, unless the scenario says', () => {
    const listHosts = (given: Timings) => {
      const all = new TimingDraws(given, new RandomStreams('1'), oldest);
      return Array.from({ length: 40 }, (_, index) => all.drawForNode(`rabbit${index}`)).map((host) => ({
        isSlowToStop: median(host.strategyStopUs) > 0.3,
        isSlowToStart: median(() => host.strategyBoot().appBootUs()) > 1.5,
      }));
    };
    const hosts = listHosts(timings);
    expect(hosts.map(({ isSlowToStart }) => isSlowToStart)).toEqual(
      hosts.map(({ isSlowToStop }) => isSlowToStop),
    );
    expect(new Set(hosts.map(({ isSlowToStop }) => isSlowToStop))).toEqual(new Set([true, false]));
    const known = listHosts({ ...timings, appBoot: { kind: 'fixed', us: 700_000 } });
    expect(known.filter(({ isSlowToStop, isSlowToStart }) => isSlowToStop || isSlowToStart)).toEqual([]);
  });

  test('the timings of a node do not depend on draws for other nodes', () => {
    const alone = new TimingDraws(timings, new RandomStreams('7'), oldest);
    const beside = new TimingDraws(timings, new RandomStreams('7'), oldest);
    beside.drawForNode('rabbit2').vmBootUs();
    expect(beside.drawForNode('rabbit1').vmBootUs()).toBe(alone.drawForNode('rabbit1').vmBootUs());
  });
});

describe('links', () => {
  const parameters = createLinkLookup(
    loadText(
      'links.yaml',
      `
name: links
nodes: [a, b, c]
links:
  - { between: all, latency: 1ms, jitter: 50us }
  - { between: [a, b], latency: { median: 5ms, p99: 9ms } }
  - { between: [b, a], loss: 1% }
  - { between: all, clients: { latency: 20ms } }
`,
    )[0]!,
  );

  test('a link takes each key from the last row that has it, in both directions', () => {
    const slow = { latency: { medianUs: 5_000, p99Us: 9_000 }, jitterUs: 50, bandwidthBps: 0, loss: 0.01 };
    expect(parameters('a', 'b')).toEqual(slow);
    expect(parameters('b', 'a')).toEqual(slow);
    expect(parameters('a', 'c')).toMatchObject({ latency: { medianUs: 1_000, p99Us: 1_000 }, loss: 0 });
  });

  test('links between clients and a node have the latency of `clients`', () => {
    for (const [from, to] of [
      ['client-x', 'a'],
      ['a', 'client-x'],
    ] as const) {
      expect(parameters(from, to).latency).toEqual({ medianUs: 20_000, p99Us: 20_000 });
    }
  });
});
