/** Scrapes all nodes of a running experiment at regular intervals, as Prometheus does. The run does not notice. */
import type { OpenExperiment } from '../run/experiment.ts';
import type { WorldNode } from '../run/world.ts';
import type { Sample, ScrapeRequest } from './sample.ts';
import { scrape } from './scrape.ts';

/** What one node answered at one time. */
export interface Scrape {
  /** Time from the start of the scenario. */
  readonly timeUs: number;
  readonly node: string;
  /** Null: the node did not answer, so `up` is 0. */
  readonly samples: readonly Sample[] | null;
  /** True: the node's pod is gone, so Kubernetes discovery finds no target, and there is no `up` at all. */
  readonly isGone?: boolean;
  /** The same samples apart, in the order of the requests. Empty: the node did not answer. */
  readonly answers: readonly (readonly Sample[])[];
}

/** What to scrape, how often, and who receives the scrapes. */
export interface Collection {
  /** The requests to each node at each scrape. The samples of all requests come together. */
  readonly requests: readonly ScrapeRequest[];
  readonly intervalUs: number;
  /** The time of a node's first scrape, less than the interval. Absent: 0, so that all are scraped at once. */
  readonly phaseUs?: (node: string) => number;
  /** Called for each scrape, in the order of time. Nothing is kept. */
  readonly onScrape: (scrape: Scrape) => void;
}

/** Runs an experiment until everything has settled, like `settle`, and scrapes its nodes meanwhile. */
export function collectMetrics(experiment: OpenExperiment, collection: Collection): void {
  const slices = collectInSteps(experiment, collection);
  while (slices.next().done !== true);
}

/** The same, pausing after each slice of the run, so that the caller can handle signals. */
export function* collectInSteps(experiment: OpenExperiment, collection: Collection): Generator<void, void> {
  const { intervalUs, phaseUs = () => 0 } = collection;
  const targets = [...experiment.world.nodes.values()].map((node) => ({ node, dueUs: phaseUs(node.name) }));
  let isRunning = true;
  while (isRunning) {
    const nextUs = Math.min(...targets.map(({ dueUs }) => dueUs));
    while (isRunning && experiment.nowUs < nextUs) {
      isRunning = experiment.settleOn(nextUs);
      yield;
    }
    if (experiment.nowUs < nextUs) return;
    for (const target of targets) {
      if (target.dueUs > nextUs) continue;
      const isGone = experiment.lacksPod(target.node.name);
      collection.onScrape({
        timeUs: nextUs,
        isGone,
        ...scrapeAll(target.node, isGone ? [] : collection.requests),
      });
      target.dueUs += intervalUs;
    }
  }
}

function scrapeAll(node: WorldNode, requests: readonly ScrapeRequest[]): Omit<Scrape, 'timeUs'> {
  const answers = requests.flatMap((request) => {
    const samples = scrape(node, request);
    return samples === null ? [] : [samples];
  });
  return { node: node.name, answers, samples: answers.length === 0 ? null : answers.flat() };
}
