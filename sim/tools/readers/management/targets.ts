/**
 * Guesses which publisher feeds which flow. The API does not link the two, so rate, message size and name decide. Each
 * publisher is compared with a bounded number of flows, which keeps the time linear.
 */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { type ObservedFlow, NOISE_SHARE } from './flows.ts';

export interface ObservedSender {
  readonly name: string;
  readonly rate: number;
  readonly bodyBytes: number | null;
  /** False for a flow that the sender cannot be feeding. */
  readonly mayFeed: (flow: ObservedFlow) => boolean;
}

export interface Share {
  readonly flow: ObservedFlow;
  readonly rate: number;
}

const NEIGHBOURS = 12;
/** Costs are relative differences, so these compare with a rate or size that is off by the same share. */
const COST = { unknownSize: 0.1, sharedFlow: 0.15, partOfSender: 0.2, sameExchange: -0.05, sameName: -0.08 };
const SIZE_DIFFERENCE_MAX = 0.25;
/** Framing and properties blur the size of small messages. */
const SIZE_BLUR_BYTES = 100;

export const computeRelativeDifference = (a: number, b: number): number =>
  Math.abs(a - b) / Math.max(a, b, 1e-9);

const splitWords = (name: string): readonly string[] =>
  (name.toLowerCase().match(/[a-z]{3,}|\d+/g) ?? []).map((word) =>
    /^\d/.test(word) ? word : word.slice(0, 4),
  );

/** Flows in the order of one property, for finding those near a value. */
class Sorted {
  private readonly flows: ObservedFlow[];

  constructor(
    flows: readonly ObservedFlow[],
    private readonly valueOf: (flow: ObservedFlow) => number,
  ) {
    this.flows = flows.toSorted((a, b) => valueOf(a) - valueOf(b));
  }

  /** Drops the spent flows that it passes, so that each is passed once. */
  near(value: number, isOpen: (flow: ObservedFlow) => boolean): readonly ObservedFlow[] {
    const { flows } = this;
    let low = 0;
    for (let high = flows.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.valueOf(flows[middle]!) < value) low = middle + 1;
      else high = middle;
    }
    for (let at = low; at < Math.min(flows.length, low + NEIGHBOURS);)
      if (isOpen(flows[at]!)) at++;
      else flows.splice(at, 1);
    for (let at = low - 1; at >= Math.max(0, low - NEIGHBOURS); at--)
      if (!isOpen(flows[at]!)) {
        flows.splice(at, 1);
        low--;
      }
    return flows.slice(Math.max(0, low - NEIGHBOURS), low + NEIGHBOURS);
  }
}

export class Targets {
  private readonly remaining: Map<ObservedFlow, number>;
  private readonly words = new Map<ObservedFlow, ReadonlySet<string>>();
  private readonly byWord = new Map<string, ObservedFlow[]>();
  private readonly byExchange: ReadonlyMap<string, Sorted>;
  private readonly byRate: Sorted;
  private readonly bySize: Sorted;

  constructor(flows: readonly ObservedFlow[]) {
    this.remaining = new Map(flows.map((flow) => [flow, flow.rate]));
    this.byRate = new Sorted(flows, ({ rate }) => rate);
    this.bySize = new Sorted(flows, ({ bodyBytes }) => bodyBytes ?? 0);
    this.byExchange = new Map(
      [...groupBy(flows, ({ exchange }) => exchange)].map(([name, own]) => [
        name,
        new Sorted(own, ({ rate }) => rate),
      ]),
    );
    for (const flow of flows) {
      const words = new Set([flow.exchange, ...flow.queues.map(({ name }) => name)].flatMap(splitWords));
      this.words.set(flow, words);
      for (const word of words) getOrInsert(this.byWord, word, () => []).push(flow);
    }
  }

  /** What is left of each flow that no sender explains. */
  unclaimed(): readonly Share[] {
    return [...this.remaining].filter(([flow]) => this.isOpen(flow)).map(([flow, rate]) => ({ flow, rate }));
  }

  /** `listExchanges` names exchanges whose flows are always among the candidates. */
  assign<Own extends ObservedSender>(
    senders: readonly Own[],
    listExchanges: (sender: Own) => readonly string[],
  ): ReadonlyMap<Own, readonly Share[]> {
    const shares = new Map<Own, readonly Share[]>();
    const exactMatch = (sender: Own) =>
      this.cheapest(sender, sender.rate, listExchanges(sender), (flow) => this.exactCost(sender, flow));
    // First the senders that match one whole flow, the clearest match first.
    const ranked = senders
      .map((sender) => ({ sender, cost: exactMatch(sender)?.cost ?? Number.MAX_VALUE }))
      .toSorted((a, b) => a.cost - b.cost);
    for (const { sender } of ranked) {
      const flow = exactMatch(sender)?.flow;
      if (flow === undefined) continue;
      this.remaining.set(flow, 0);
      shares.set(sender, [{ flow, rate: sender.rate }]);
    }
    for (const sender of senders.filter((each) => !shares.has(each)).toSorted((a, b) => b.rate - a.rate))
      shares.set(sender, this.spread(sender, listExchanges(sender)));
    return shares;
  }

  /** Gives a sender part of a larger flow, or several smaller ones. */
  private spread(sender: ObservedSender, exchanges: readonly string[]): readonly Share[] {
    const shares: Share[] = [];
    for (let left = sender.rate; ;) {
      const previous = shares.at(-1)?.flow.exchange;
      const wanted = left;
      const likely = previous === undefined ? exchanges : [previous, ...exchanges];
      const best = this.cheapest(sender, wanted, likely, (flow) =>
        this.partialCost(sender, wanted, flow, previous),
      );
      if (best === undefined) break;
      const open = this.remaining.get(best.flow) ?? 0;
      // A remainder counts only if it is more than noise, or a good part of the next flow.
      if (left < NOISE_SHARE * sender.rate && left < open / 2) break;
      const rate = Math.min(left, open);
      this.remaining.set(best.flow, open - rate);
      shares.push({ flow: best.flow, rate });
      left -= rate;
      if (left <= 0) break;
    }
    return shares;
  }

  private isOpen(flow: ObservedFlow): boolean {
    return (this.remaining.get(flow) ?? 0) > NOISE_SHARE * flow.rate;
  }

  private cheapest(
    sender: ObservedSender,
    rate: number,
    exchanges: readonly string[],
    getCost: (flow: ObservedFlow) => number,
  ) {
    const isOpen = (flow: ObservedFlow): boolean => this.isOpen(flow);
    const named = splitWords(sender.name).map((word) => this.byWord.get(word) ?? []);
    const candidates = new Set([
      ...this.byRate.near(rate, isOpen),
      ...this.bySize.near(sender.bodyBytes ?? 0, isOpen),
      ...exchanges.flatMap((name) => this.byExchange.get(name)?.near(rate, isOpen) ?? []),
      ...named.filter((flows) => flows.length <= 2 * NEIGHBOURS).flat(),
    ]);
    let best: { readonly flow: ObservedFlow; readonly cost: number } | undefined;
    for (const flow of candidates) {
      const cost = isOpen(flow) && sender.mayFeed(flow) ? getCost(flow) : Infinity;
      if (cost < (best?.cost ?? Infinity)) best = { flow, cost };
    }
    return best;
  }

  private exactCost(sender: ObservedSender, flow: ObservedFlow): number {
    const rateCost = computeRelativeDifference(sender.rate, this.remaining.get(flow) ?? 0);
    if (rateCost > NOISE_SHARE || computeSizeCost(sender, flow) > SIZE_DIFFERENCE_MAX) return Infinity;
    return rateCost + computeSizeCost(sender, flow) + this.nameCost(sender, flow);
  }

  private partialCost(
    sender: ObservedSender,
    wanted: number,
    flow: ObservedFlow,
    previousExchange: string | undefined,
  ): number {
    const open = this.remaining.get(flow) ?? 0;
    const rateCost = Math.min(
      computeRelativeDifference(wanted, open),
      open > wanted ? COST.sharedFlow : COST.partOfSender,
    );
    const exchangeCost = flow.exchange === previousExchange ? COST.sameExchange : 0;
    return rateCost + computeSizeCost(sender, flow) + this.nameCost(sender, flow) + exchangeCost;
  }

  private nameCost(sender: ObservedSender, flow: ObservedFlow): number {
    const words = this.words.get(flow);
    return COST.sameName * Math.min(2, splitWords(sender.name).filter((word) => words?.has(word)).length);
  }
}

/** True if rate and size cannot tell two senders apart. */
export function areAlike(
  a: Pick<ObservedSender, 'rate' | 'bodyBytes'>,
  b: Pick<ObservedSender, 'rate' | 'bodyBytes'>,
): boolean {
  return (
    computeRelativeDifference(a.rate, b.rate) <= NOISE_SHARE && computeSizeCost(a, b) <= SIZE_DIFFERENCE_MAX
  );
}

function computeSizeCost(
  { bodyBytes: sent }: Pick<ObservedSender, 'bodyBytes'>,
  { bodyBytes: queued }: Pick<ObservedFlow, 'bodyBytes'>,
): number {
  if (sent === null || queued === null) return COST.unknownSize;
  return computeRelativeDifference(sent + SIZE_BLUR_BYTES, queued + SIZE_BLUR_BYTES);
}
