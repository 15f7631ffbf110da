// The trace of `watership export --format perfetto` follows the rules of the trace event format, and has the events
// of the run.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { TraceEvents } from '../../../../sim/tools/conform/export/trace-events.ts';
import { fileWith, inFolder, perform } from '../captured.ts';
import { brokenRules, type TraceEvent } from './trace-event-rules.ts';

const scenarios = path.join(import.meta.dirname, '../../../../scenarios');

async function exportTrace(file: string, ...more: string[]): Promise<readonly TraceEvent[]> {
  const out = inFolder('trace.json');
  const ended = await perform(['export', file, '--format', 'perfetto', '--out', out, ...more]);
  expect(ended).toMatchObject({ code: 0, out: '' });
  const { traceEvents } = JSON.parse(readFileSync(out, 'utf8')) as { traceEvents: TraceEvent[] };
  return traceEvents;
}

describe('the rules of the trace event format', () => {
  test.each([
    'partitions/autoheal-staggered-heal.yaml',
    'partitions/quorum-leader-in-minority.yaml',
    'broker/dead-letter-reasons.yaml',
    'broker/memory-alarm.yaml',
    'clients/haproxy-dies.yaml',
    'failover/power-off.yaml',
    'applications/service-chain.yaml',
  ])('the exported trace of %s follows the trace event format', async (file) => {
    expect(brokenRules(await exportTrace(path.join(scenarios, file)))).toEqual([]);
  });

  test('the exported trace of thousands of messages in one microsecond follows the trace event format', async () => {
    const text =
      'name: burst\nnodes: [a, b]\nqueues: [{ name: q }]\n' +
      'workloads: [{ name: w, publish: { routing_key: q, messages: 3000, confirms: true } }]\n' +
      'chaos: [{ at: 2s, rabbitmqctl: "set_policy p q {\\"ha-mode\\":\\"all\\",\\"ha-sync-mode\\":\\"automatic\\"}", on: a }]\n';
    expect(brokenRules(await exportTrace(fileWith('burst.yaml', text)))).toEqual([]);
  });

  test('the exported trace of a scenario with odd names follows the trace event format', async () => {
    const name = JSON.stringify('</script>"\\\u2028\n\u0000😀');
    const text = `name: ${name}\nnodes: [a]\nqueues: [{ name: ${name} }]\nworkloads: [{ name: ${name}, publish: { routing_key: ${name}, rate: 5/s, stop: 2s } }]\n`;
    expect(brokenRules(await exportTrace(fileWith('odd.yaml', text)))).toEqual([]);
  });

  test('brokenRules finds a span that ends before its begin, and a flow without a begin', () => {
    const write = (use: (events: TraceEvents) => void): readonly TraceEvent[] => {
      let text = '';
      const events = new TraceEvents((part) => (text += part));
      use(events);
      events.end({});
      return (JSON.parse(text) as { traceEvents: TraceEvent[] }).traceEvents;
    };
    const backwards = write((events) => events.span('p', 2, 1, 'c', 'n', {}));
    expect(brokenRules(backwards)).toHaveLength(1);
    const lateFlow = write((events) => events.slice('p', 't', 1, 'n', {}, { phase: 't', flow: 1 }));
    expect(brokenRules(lateFlow)).toHaveLength(1);
  });
});

describe('the events of an exported trace', () => {
  test("an exported trace has the nodes, the partition, both leaders, the queue depth and a message's way", async () => {
    const events = await exportTrace(path.join(scenarios, 'partitions/autoheal-staggered-heal.yaml'));
    const names = events.flatMap(({ ph, args }) => (ph === 'M' ? [args?.['name']] : []));
    expect(names).toEqual(
      expect.arrayContaining([
        'node rabbit1',
        'queue ha.orders',
        'clients',
        'shop-left',
        'channel of shop-left',
      ]),
    );
    expect(names).not.toContain('node ');
    const spans = events.filter(({ ph }) => ph === 'b');
    const of = (wanted: string): TraceEvent[] => spans.filter(({ name }) => name === wanted);
    expect(of('partition: rabbit1 | rabbit2 rabbit3')).toHaveLength(1);
    // Both sides of the partition have a leader for a while.
    const leads = of('leads ha.orders');
    expect(new Set(leads.map(({ pid }) => pid)).size).toBe(2);
    expect(events.some(({ ph, name }) => ph === 'C' && name === 'messages in ha.orders')).toBe(true);
    const [published] = events.filter(({ ph, name }) => ph === 'X' && name === 'published shop-left-300');
    expect(published).toMatchObject({ ts: 16_000_000 });
    const flow = events.find(({ ph, ts }) => ph === 's' && ts === 16_000_000)!;
    const stations = events.filter(({ id, cat }) => cat === 'message' && id === flow.id);
    expect(stations[0]?.ph).toBe('s');
    expect(stations.at(-1)?.ph).toBe('f');
    expect(stations.length).toBeGreaterThan(3);
  });
});
