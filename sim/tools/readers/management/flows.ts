/** Explains the inflow of each queue by routes: an exchange and an envelope, with a rate. */
import { isRoutingType } from '../../../rabbitmq/broker/routing/exchange.ts';
import type { ExchangeFacts, QueueFacts } from './facts.ts';
import type { Envelope, Routing } from './routing.ts';

export interface ObservedFlow {
  readonly exchange: string;
  /** Used in rotation. Only a consistent-hash exchange needs more than one. */
  readonly envelopes: readonly Envelope[];
  readonly queues: readonly QueueFacts[];
  readonly rate: number;
  /** The message size, as far as its queues or their consumers show it. */
  readonly bodyBytes: number | null;
}

/** Counters are read at different moments, so a remainder below this share of a rate is noise. */
export const NOISE_SHARE = 0.12;
const HASH_KEYS_PER_QUEUE = 8;
const HASH_KEYS_MAX = 256;

export interface VhostTopology {
  readonly vhost: string;
  readonly queues: readonly QueueFacts[];
  readonly exchanges: readonly ExchangeFacts[];
  readonly routing: Routing | null;
  readonly estimateBodyBytes: (queue: QueueFacts) => number | null;
}

type FlowCandidate = Pick<ObservedFlow, 'envelopes' | 'queues'>;

const getInflow = ({ rates }: QueueFacts): number => rates?.publish ?? 0;

export function inferFlows({
  vhost,
  queues,
  exchanges,
  routing,
  estimateBodyBytes,
}: VhostTopology): readonly ObservedFlow[] {
  const byName = new Map(queues.map((queue) => [queue.name, queue]));
  const unexplained = new Map(queues.map((queue) => [queue, getInflow(queue)]));
  const left = (queue: QueueFacts): number => {
    const rate = unexplained.get(queue) ?? 0;
    return rate > NOISE_SHARE * getInflow(queue) ? rate : 0;
  };
  const flows: ObservedFlow[] = [];
  const add = (exchange: string, candidate: FlowCandidate, rate: number): void => {
    // The queue with the least other traffic says most about the size.
    const sizes = candidate.queues.toSorted((a, b) => getInflow(a) - getInflow(b)).map(estimateBodyBytes);
    flows.push({ exchange, ...candidate, rate, bodyBytes: sizes.find((size) => size !== null) ?? null });
  };

  const busy = exchanges
    .filter(
      ({ name, type, rateIn }) =>
        name !== '' && rateIn > 0 && (isRoutingType(type) || routing?.delays(vhost, name) === true),
    )
    .map((exchange) => ({
      exchange,
      candidates: routing === null ? [] : listCandidates(routing, vhost, exchange.name, byName),
    }))
    // An exchange with few routes has little choice, so it claims its share of the inflow first.
    .toSorted((a, b) => a.candidates.length - b.candidates.length);
  for (const { exchange, candidates } of busy) {
    if (routing?.distributes(vhost, exchange.name) === true) {
      const [candidate] = candidates;
      if (candidate === undefined) continue;
      const total = candidate.queues.reduce((rate, queue) => rate + left(queue), 0);
      const rate = Math.min(total, exchange.rateIn);
      if (rate === 0) continue;
      for (const queue of candidate.queues) unexplained.set(queue, left(queue) * (1 - rate / total));
      add(
        exchange.name,
        { envelopes: generateHashKeys(candidate.queues.length), queues: candidate.queues },
        rate,
      );
      continue;
    }
    let budget = exchange.rateIn * (1 + NOISE_SHARE / 4);
    for (const candidate of candidates) {
      const rate = candidate.queues.reduce((least, queue) => Math.min(least, left(queue)), budget);
      const isLastCrumb = rate === budget && budget < NOISE_SHARE * exchange.rateIn && candidates.length < 8;
      if (rate <= 0 || isLastCrumb) continue;
      budget -= rate;
      for (const queue of candidate.queues) unexplained.set(queue, left(queue) - rate);
      add(exchange.name, candidate, rate);
    }
  }
  // The rest arrives through the default exchange, or through one that the simulator does not model.
  for (const queue of queues)
    if (left(queue) > 0)
      add('', { envelopes: [{ key: queue.name, headers: null }], queues: [queue] }, left(queue));
  return flows;
}

/** One candidate for each set of queues that the exchange can reach, the largest set first. */
function listCandidates(
  routing: Routing,
  vhost: string,
  exchange: string,
  byName: ReadonlyMap<string, QueueFacts>,
): readonly FlowCandidate[] {
  const candidates = new Map<string, FlowCandidate>();
  for (const envelope of routing.envelopesFor(vhost, exchange)) {
    const names = routing.reach(vhost, exchange, envelope);
    // A queue without statistics, such as one that is down, must not veto the route.
    const queues = names.flatMap((name) => byName.get(name) ?? []).filter(({ rates }) => rates !== null);
    const key = JSON.stringify(names);
    if (queues.length > 0 && !candidates.has(key)) candidates.set(key, { envelopes: [envelope], queues });
  }
  return [...candidates.values()].toSorted((a, b) => b.queues.length - a.queues.length);
}

function generateHashKeys(queues: number): readonly Envelope[] {
  const length = Math.min(HASH_KEYS_MAX, HASH_KEYS_PER_QUEUE * queues);
  return Array.from({ length }, (_, index) => ({ key: `key-${index + 1}`, headers: null }));
}
