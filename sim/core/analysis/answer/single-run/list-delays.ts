/** The entries of `answer.delays`: the causes of waits and lateness that the chain is not about. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import type { Answer } from '../../result/answer.ts';
import type { Chain, ChainLink } from '../../result/chain.ts';
import type { CheckedExpectation } from '../../result/checked-expectation.ts';
import type { DelayCause } from '../../result/damage-cause.ts';
import type { RunResult } from '../../result/result.ts';
import { isSystem } from '../../result/service-tree.ts';
import { isServiceDamage, type ServiceNode } from '../../result/services.ts';
import { isBacklog } from '../../result/stated-effect.ts';
import { isSubstantial } from '../../result/substantial.ts';
import { measureWait } from '../../result/waits.ts';
import type { FoundImpact } from '../../verdict/impacts/impact.ts';
import type { DamageFacts } from '../../why/chain/damage-parts.ts';
import { traceImpact } from '../../why/chain/impact-tracer.ts';
import { findDecidingLink, findStatedLink } from '../../why/chain/shorten.ts';
import { findLatestSubscriber } from '../../why/chain/late-services.ts';
import { outlastsClients } from '../../why/stalls/client-endings.ts';
import type { FoundStall } from '../../why/stalls/stalls.ts';
import { listShownSettings } from '../../words/why-lines.ts';
import { failsOnLatency, failsOnWait } from './failed-check.ts';

/** Each needs a chain, and thousands of clients can wait. */
const TRACED_MAX = 5;

type TracedDelay = Pick<DelayCause, 'outcome' | 'clients' | 'seconds' | 'reconnected'> & {
  readonly chain: Chain | undefined;
};

export function listDelays(
  result: RunResult,
  impacts: readonly FoundImpact[],
  facts: DamageFacts,
  checked: readonly CheckedExpectation[],
): Pick<Answer, 'delays'> {
  const { explains = 0, chain } = result.answer;
  const lead = explains === null ? undefined : impacts[explains];
  const stalls = impacts.flatMap(({ stall, isImplied }) =>
    stall && stall !== lead?.stall && !isImplied && stall.clients.length > 0 ? stall : [],
  );
  const endless = stalls.filter((stall) => outlastsClients(stall, stall.until === null));
  // The cause of a service's own damage is usually that of its wait too.
  const damaged = new Set(
    result.services?.nodes.flatMap((node) =>
      node.own.some(({ outcome, count }) => isServiceDamage({ outcome }) && isSubstantial('dropped', count))
        ? node.workloads
        : [],
    ),
  );
  const needsCause = ({ clients }: FoundStall): boolean =>
    failsOnWait(checked) || (isSystem(result.services) && !clients.some((name) => damaged.has(name)));
  const ended = stalls.filter((stall) => !endless.includes(stall) && needsCause(stall));
  const trace = (outcome: DelayCause['outcome'], own: readonly FoundStall[]): readonly TracedDelay[] =>
    own.slice(0, TRACED_MAX).map((stall) => ({
      outcome,
      clients: stall.clients,
      ...(outcome === 'not_recovered' && hasReconnected(stall, facts) && { reconnected: true }),
      chain: traceImpact(facts, { stall }).chain,
    }));
  const stated = [
    ...trace('not_recovered', endless),
    ...traceLateness(result, lead, facts, failsOnLatency(checked)),
    ...trace('waited', ended),
  ].flatMap((delay) => stateDelay(delay, chain?.links.filter(({ key }) => key) ?? []));
  const delays = [
    ...groupBy(
      stated,
      ({ outcome, reconnected = false, text }) => `${outcome} ${reconnected} ${text}`,
    ).values(),
  ].map((alike) => ({
    ...alike[0]!,
    clients: [...new Set(alike.flatMap(({ clients }) => clients))],
  }));
  return delays.length === 0 ? {} : { delays };
}

/** True for a single client whose stall began just after it had replaced a lost connection. */
function hasReconnected({ clients, reason }: FoundStall, { explainer }: DamageFacts): boolean {
  const [lost, last] = explainer.history.client(clients[0]!).connections.all.slice(-2);
  if (clients.length > 1 || !lost || !last || reason === null) return false;
  return lost.untilUs <= last.fromUs && Math.abs(reason.timeUs - last.fromUs) < SECOND_US;
}

/** Only where it began: a message that is late for a service is late for all that follow it. */
function traceLateness(
  { services }: RunResult,
  lead: FoundImpact | undefined,
  { subscribers, busy, explainer }: DamageFacts,
  hasFailed: boolean,
): readonly TracedDelay[] {
  const nodes = new Map(services?.nodes.map((node) => [node.name, node]));
  const isOwn = ({ lateness, wait, sources, workloads }: ServiceNode): boolean => {
    if (lateness === null || !(lateness.substantial || hasFailed)) return false;
    const accountsFor = (seconds = 0): boolean => seconds > lateness.seconds / 2;
    const upstream = sources.flatMap(({ name }) => (workloads.includes(name) ? [] : (nodes.get(name) ?? [])));
    if (upstream.some((each) => accountsFor(each.lateness?.seconds))) return false;
    return (
      hasFailed ||
      ![wait, ...upstream.map((each) => each.wait)].some((each) => each && accountsFor(measureWait(each)))
    );
  };
  return [...nodes.values()]
    .filter(isOwn)
    .toSorted((a, b) => b.lateness!.seconds - a.lateness!.seconds)
    .slice(0, TRACED_MAX)
    .flatMap((node): TracedDelay | [] => {
      const { workloads, lateness } = node;
      const latest = findLatestSubscriber(node, subscribers);
      if (latest === undefined || (lead && isBacklog(lead) && lead.queues.includes(latest.queue))) return [];
      return {
        outcome: 'late',
        clients: workloads,
        seconds: lateness!.seconds,
        chain: explainer.explainLateness(latest, busy),
      };
    });
}

/** The end of the chain and the link that led to it, as far as "Why" has not `shown` them. */
function stateDelay({ chain, ...delay }: TracedDelay, shown: readonly ChainLink[]): DelayCause | [] {
  const links = chain?.links ?? [];
  const last = findStatedLink(links);
  if (last === undefined)
    return delay.outcome === 'waited' ? [] : { ...delay, kind: '', text: '', settings: [] };
  const isShown = ({ kind, actor, time }: ChainLink): boolean =>
    shown.some((link) => link.kind === kind && link.actor === actor && link.time === time);
  if (isShown(last)) return [];
  const before = findDecidingLink(links);
  const stated = before === undefined || before === last || isShown(before) ? [last] : [before, last];
  return {
    ...delay,
    kind: last.kind,
    text: stated.map(({ text }) => text).join(' '),
    settings: listShownSettings(last, links),
  };
}
