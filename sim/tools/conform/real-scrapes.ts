/** Scrapes the nodes of a real cluster at regular intervals, as Prometheus does. */
import type { ClientLoop } from '../adapters/clients/paced-loop.ts';
import type { Collection } from '../../engine/metrics/collect.ts';
import { METRICS_PORT } from '../../engine/metrics/endpoints.ts';
import { parseSamples } from '../../engine/metrics/read-text.ts';
import type { Sample, ScrapeRequest } from '../../engine/metrics/sample.ts';
import type { RealCluster } from './cluster.ts';

/** Prometheus gives up after this time (`scrape_timeout`), and `up` is 0. */
const ANSWER_LIMIT_MS = 10_000;

const PATHS: { readonly [endpoint in ScrapeRequest['endpoint']]: string } = {
  aggregated: '/metrics',
  'per-object': '/metrics/per-object',
  detailed: '/metrics/detailed?family=queue_coarse_metrics&family=queue_metrics',
};

export class RealScrapes {
  private readonly underWay: Promise<void>[] = [];

  constructor(
    private readonly cluster: RealCluster,
    private readonly loop: ClientLoop,
    private readonly collection: Collection,
  ) {
    this.scrapeAt(0);
  }

  /** Resolves when the nodes have answered all requests. */
  async answered(): Promise<void> {
    await Promise.all(this.underWay);
  }

  private scrapeAt(timeUs: number): void {
    this.loop.at(timeUs, () => {
      for (const { name, address } of this.cluster.nodes)
        this.underWay.push(this.scrape(name, address.ip, timeUs));
      this.scrapeAt(timeUs + this.collection.intervalUs);
    });
  }

  private async scrape(node: string, ip: string, timeUs: number): Promise<void> {
    const answers = await Promise.all(
      this.collection.requests.map(({ endpoint }) => ask(ip, PATHS[endpoint])),
    );
    const isAnswered = answers.every((answer) => answer !== null);
    this.collection.onScrape({
      timeUs,
      node,
      answers: isAnswered ? answers : [],
      samples: isAnswered ? answers.flat() : null,
    });
  }
}

/** The samples of an endpoint; null if the node does not answer. */
async function ask(ip: string, path: string): Promise<readonly Sample[] | null> {
  try {
    const answer = await fetch(`http://${ip}:${METRICS_PORT}${path}`, {
      signal: AbortSignal.timeout(ANSWER_LIMIT_MS),
    });
    return answer.ok ? parseSamples(await answer.text()) : null;
  } catch {
    return null;
  }
}
