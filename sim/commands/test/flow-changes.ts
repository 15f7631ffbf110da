/** Compares who gets what with a baseline. Renames, new subscribers and more instances change nothing here. */
import {
  type ConsumerFlows,
  type MessageFlowKey,
  type ReceivedFlow,
  type RunFlows,
  toFlowId,
} from '../../analysis/result/flows.ts';
import { formatFlows } from '../../output/words/flow-names.ts';
import { quote } from '../../text/phrases.ts';
import type { BaselineShortfall } from './report.ts';

/** A header or a hash decides some routes, so a share varies a little with the number of messages. */
const SHARE_KEPT_MIN = 0.75;

/** `mindsGains`: a consumer must not get routing keys either that it did without before. */
export function listFlowShortfalls(
  before: RunFlows,
  after: RunFlows,
  mindsGains: boolean,
): readonly BaselineShortfall[] {
  const successors = matchConsumers(before, after);
  const [wasPublished, isPublished] = [toFlowTest(before.published), toFlowTest(after.published)];
  return before.consumers.flatMap((was): readonly BaselineShortfall[] => {
    const is = successors.get(was.name);
    const report = (text: string): BaselineShortfall => ({
      kind: 'flow',
      was: was.flows.length,
      is: is?.flows.length ?? 0,
      text: `Consumer ${quote(is?.name ?? was.name)} ${text}`,
    });
    if (was.flows.length === 0) return [];
    if (is === undefined)
      return [report(`is gone, and nothing takes its place for ${formatFlows(was.flows)}`)];
    const shares = new Map(is.flows.filter(arrives).map((flow) => [toFlowId(flow), flow.share]));
    const missing = was.flows.filter((flow) => arrives(flow) && !shares.has(toFlowId(flow)));
    // Keys that nobody publishes any more were renamed, if the consumer gets as many new ones.
    const isRenamed =
      missing.filter((flow) => !isPublished(flow)).length <=
      is.flows.filter((flow) => !wasPublished(flow)).length;
    const lost = missing.filter((flow) => isPublished(flow) || !isRenamed);
    const shrunk = was.flows.filter(
      (flow) => (shares.get(toFlowId(flow)) ?? 1) < flow.share * SHARE_KEPT_MIN,
    );
    const hadFlow = toFlowTest(was.flows);
    const gained = is.flows.filter((flow) => mindsGains && wasPublished(flow) && !hadFlow(flow));
    const known = new Set(was.competitors.map(({ name }) => successors.get(name)?.name));
    const competitor = is.competitors.find(({ name, active }) => active && !known.has(name));
    return [
      lost.length > 0 && `no longer receives ${formatFlows(lost)}`,
      shrunk.length > 0 && `receives a smaller share of ${formatFlows(shrunk)}`,
      competitor !== undefined &&
        `now loses messages of queue ${quote(competitor.queue)} to consumer ${quote(competitor.name)}`,
      gained.length > 0 && `now also receives ${formatFlows(gained)}`,
    ].flatMap((text) => (text === false ? [] : report(text)));
  });
}

function arrives({ delivered }: ReceivedFlow): boolean {
  return delivered !== 'none';
}

function toFlowTest(flows: readonly MessageFlowKey[]): (flow: MessageFlowKey) => boolean {
  const ids = new Set(flows.map(toFlowId));
  return (flow) => ids.has(toFlowId(flow));
}

/** Each consumer of the baseline with today's: by its name, or else a new one with the same queue or the same flows. */
export function matchConsumers(before: RunFlows, after: RunFlows): ReadonlyMap<string, ConsumerFlows> {
  const byName = new Map(after.consumers.map((each) => [each.name, each]));
  const matches = new Map(
    before.consumers.flatMap(({ name }) => (byName.has(name) ? [[name, byName.get(name)!]] : [])),
  );
  const unmatched = new Set(after.consumers.filter(({ name }) => !matches.has(name)));
  const likenesses: readonly ((was: ConsumerFlows, is: ConsumerFlows) => boolean)[] = [
    (was, is) => was.queues.some((queue) => is.queues.includes(queue)),
    (was, is) => was.flows.length === is.flows.length && was.flows.every(toFlowTest(is.flows)),
    (was, is) => was.flows.map(({ key }) => key).join() === is.flows.map(({ key }) => key).join(),
    (was, is) => was.flows.length === is.flows.length && !was.flows.some(toFlowTest(after.published)),
  ];
  for (const isAlike of likenesses)
    for (const was of before.consumers.filter(({ name }) => !matches.has(name))) {
      const is = [...unmatched].find((each) => isAlike(was, each));
      if (is === undefined) continue;
      matches.set(was.name, is);
      unmatched.delete(is);
    }
  return matches;
}
