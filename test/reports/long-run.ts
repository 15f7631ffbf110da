/** A run of over twenty minutes with one short incident, for tests of reports. */
import { loadText, simulate } from '../simulation.ts';

/** The only node is down from 16:41 to 16:46. */
export function makeLongReport() {
  const [scenario] = loadText(
    'long.yaml',
    `name: long
nodes: [mq]
queues: [{ name: ticks }]
workloads:
  - { name: clock, publish: { routing_key: ticks, via: mq, rate: 1/s, start: 500ms, stop: 22m, confirms: true } }
  - { name: log, consume: { queue: ticks, via: mq } }
chaos: [{ at: 1001s, kill: mq, for: 5s }]`,
  );
  return simulate(scenario!, { forReport: true }).report!('');
}
