/** The samples that simulated nodes show at the end of some traffic on a classic and a quorum queue. */
import { collectMetrics } from '../../../sim/engine/metrics/collect.ts';
import type { Endpoint, Sample } from '../../../sim/engine/metrics/sample.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { OpenRun } from '../../../sim/engine/run-to-verdict.ts';
import { readDataOnly } from '../../../sim/engine/run-reader.ts';

export function simulatedSamples(rabbitmq: string, endpoint: Endpoint): readonly Sample[] {
  const [scenario] = parse(`
name: names
rabbitmq: "${rabbitmq}"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: mails, declare_on: rabbit2 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 5/s, stop: 9s, confirms: true } }
  - { name: mailer, publish: { routing_key: mails, via: rabbit2, rate: 5/s, stop: 9s, confirms: true } }
  - { name: clerk, consume: { queue: orders, via: rabbit3, prefetch: 10 } }
  - { name: reader, consume: { queue: mails, via: rabbit3, prefetch: 10 } }
settle: 1s
`);
  const samples: Sample[] = [];
  collectMetrics(new OpenRun(readDataOnly, scenario!, { countsMetrics: true }).experiment, {
    requests: [{ endpoint }],
    intervalUs: 10_000_000,
    onScrape: (scrape) => void (scrape.timeUs > 0 && samples.push(...scrape.samples!)),
  });
  return samples;
}

/** The type, the name and the labels of each sample, such as `gauge rabbitmq_queue_messages queue,vhost`. */
export function listNames(samples: readonly Sample[]): ReadonlySet<string> {
  return new Set(
    samples.map(({ name, type, labels }) => `${type} ${name} ${Object.keys(labels).toSorted().join(',')}`),
  );
}
