// The scenario language for links and disks, tested through whole scenarios.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, simulateResult, threeNodes } from './one-run.ts';

describe('links and disks', () => {
  const shop = (via: string): string =>
    `  - { name: via-${via}, publish: { routing_key: q, via: ${via}, rate: 10/s, stop: 10s, confirms: true } }\n`;

  test('`clients` in a row of links sets the links between clients and these nodes only', () => {
    const result = simulateResult(
      `${threeNodes}links: [{ between: [rabbit1, rabbit2], clients: { latency: 50ms } }]\nworkloads:\n${shop('rabbit1')}${shop('rabbit3')}settle: 5s\n`,
    );
    const latency = (name: string): number => result.by_workload[name]?.confirm_latency_p50 ?? 0;
    expect(latency('via-rabbit1')).toBeGreaterThan(0.1);
    expect(latency('via-rabbit3')).toBeLessThan(0.02);
  });

  test('a link with a narrow bandwidth delays publishes, but loses none', () => {
    const result = simulateResult(`${threeNodes}links: [{ clients: { bandwidth: 80kbit } }]
workloads: [{ name: shop, publish: { routing_key: q, messages: 50, body: 1kB, confirms: true } }]
settle: 20s
`);
    // 50 kB at 10 kB per second take 5 s, and the protocol adds some time.
    expect(result.availability.confirm_latency_p99).toBeGreaterThan(5);
    expect(result.availability.confirm_latency_p99).toBeLessThan(7);
    expect(result.messages).toMatchObject({ confirmed: 50, drained: 50 });
  });

  test('a link with packet loss repeats its packets, and loses no message', () => {
    const result = simulateResult(
      `${threeNodes}links: [{ loss: 30%, clients: { loss: 30% } }]\nworkloads:\n${shop('rabbit2')}settle: 60s\n`,
    );
    expect(result.messages).toMatchObject({ confirmed_lost: 0, unconfirmed_lost: 0 });
    expect(result.messages.confirmed).toBe(result.messages.published);
    expect(result.availability.confirm_latency_p99).toBeGreaterThan(0.2);
  });

  test('a link delays messages more with a higher packet loss, and a loss of 100 % is an error', () => {
    const latency = (loss: string): number =>
      simulateResult(
        `${threeNodes}links: [{ clients: { loss: ${loss} } }]\nworkloads:\n${shop('rabbit1')}settle: 20s\n`,
      ).availability.confirm_latency_p99 ?? Infinity;
    expect(latency('5%')).toBeLessThan(latency('50%'));
    // Some packets have to be repeated more than once.
    expect(latency('50%')).toBeGreaterThan(0.8);
    expect(complaintsAbout(`${threeNodes}links: [{ loss: 100% }]\n`)).toMatchInlineSnapshot(`
      [
        "5: packet loss must be less than 100%: use cut to drop all traffic",
      ]
    `);
  });

  test('jitter spreads the latency of a link', () => {
    const spread = (jitter: string): number => {
      const { availability } = simulateResult(
        `${threeNodes}links: [{ clients: { latency: 40ms, jitter: ${jitter} } }]\nworkloads:\n${shop('rabbit1')}settle: 2s\n`,
      );
      return (availability.confirm_latency_p99 ?? 0) - (availability.confirm_latency_p50 ?? 0);
    };
    expect(spread('0ms')).toBeLessThan(0.005);
    expect(spread('20ms')).toBeGreaterThan(0.01);
  });

  test('fsync only delays the confirms of its own node, and can be a distribution', () => {
    const latencies = (fsync: string) =>
      simulateResult(
        `${threeNodes}disks: { rabbit1: { fsync: ${fsync} } }\nworkloads:\n${shop('rabbit1')}settle: 5s\n`,
      ).availability;
    const fixed = latencies('200ms');
    expect(fixed.confirm_latency_p50).toBeGreaterThan(0.2);
    const drawn = latencies('{ median: 10ms, p99: 500ms }');
    expect(drawn.confirm_latency_p50).toBeLessThan(0.2);
    expect(drawn.confirm_latency_p99).toBeGreaterThan(0.2);
    const elsewhere = simulateResult(
      `${threeNodes}disks: { rabbit2: { fsync: 200ms } }\nworkloads:\n${shop('rabbit1')}settle: 5s\n`,
    );
    expect(elsewhere.availability.confirm_latency_p99).toBeLessThan(0.2);
  });
});
