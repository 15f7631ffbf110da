/** Stalls in which clients had no broker at all. Their sentences say so, since a stalled client is only the symptom. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import type { Span } from '../../facts/cluster/spans.ts';
import { ALIKE_SHARE } from '../../words/brief.ts';
import { formatMoment, formatSeconds, formatSubject, listFew } from '../../words/phrases.ts';
import type { StallDraft, StallFacts } from './facts.ts';

export function stateMissingBroker(drafts: readonly StallDraft[], facts: StallFacts): readonly StallDraft[] {
  // A cluster that is still down has a stall of its own.
  if (drafts.some(({ kind }) => kind === 'cluster_down')) return drafts;
  const first =
    drafts.find(({ kind }) => kind === 'not_published') ?? drafts.find(({ kind }) => kind === 'long_wait');
  const stated = first && (describeLockOut(first, drafts, facts) ?? describeBlackout(first, facts));
  return stated ? drafts.map((draft) => (draft === first ? { ...draft, ...stated } : draft)) : drafts;
}

type Restatement = Pick<StallDraft, 'sentence' | 'detail' | 'withoutBroker'> | undefined;

/** Publishers that never got another connection, with the consumers that lost theirs at the same time. */
function describeLockOut(own: StallDraft, drafts: readonly StallDraft[], facts: StallFacts): Restatement {
  const isLockedOut = ({ reason, untilUs, fromUs, waited_until_stop: waited }: StallDraft): boolean =>
    reason?.kind === 'wait_server' &&
    (untilUs ?? waited) === undefined &&
    Math.abs(fromUs - own.fromUs) <= SECOND_US;
  if (own.unsent === undefined || !isLockedOut(own)) return undefined;
  const names = [...new Set([own, ...drafts.filter(isLockedOut)].flatMap(({ clients = [] }) => clients))];
  const hadConnected = names.every((name) => facts.reasons.history.client(name).met('disconnected'));
  const failure = hadConnected ? `reconnect after ${formatMoment(own.fromUs / SECOND_US)}` : 'connect';
  return {
    sentence: `${formatSubject('client', names)} could not ${failure}, so ${own.unsent} could not be sent.`,
    detail: '',
    withoutBroker: names,
  };
}

/** Applies if no node ran for most of the stall. */
function describeBlackout(own: StallDraft, { scenario, reasons, endUs }: StallFacts): Restatement {
  const { fromUs, clients = [], waited_until_stop: waited } = own;
  // A stall without an end is not restated, or the broker's return would hide that it never ends.
  if ((own.untilUs ?? waited) === undefined) return undefined;
  const stall = { fromUs, untilUs: own.untilUs ?? fromUs + waited! * SECOND_US };
  const nodes = scenario.nodes.map(({ name }) => reasons.history.node(name));
  const blackouts = nodes.reduce<readonly Span[]>(
    (spans, node) => spans.flatMap((span) => node.absences().flatMap((each) => intersect(span, each))),
    [{ fromUs: 0, untilUs: endUs }],
  );
  const blackout = blackouts.find((span) =>
    intersect(span, stall).some((both) => measureS(both) >= measureS(stall) * ALIKE_SHARE),
  );
  if (blackout === undefined || nodes.length === 0) return undefined;
  const states = [...groupBy(nodes, (node) => node.at((blackout.fromUs + blackout.untilUs) / 2))].map(
    ([state, alike]) => {
      const names = alike.map(({ name }) => name);
      return `${listFew(names, 'nodes')} ${state}`;
    },
  );
  // The unsent messages are those of the whole run, which one of several outages does not explain.
  const longest = formatSeconds(Math.max(...blackouts.map(measureS)));
  const outage = `was ${blackouts.length > 1 ? 'repeatedly out of service for up to' : 'out of service for'} ${longest}`;
  const opening =
    nodes.length === 1 ? `The broker ${outage}.` : `The whole cluster ${outage} (${states.join(', ')}).`;
  const impact = own.unsent && `${formatSubject('publisher', clients)} could not send ${own.unsent}.`;
  return {
    sentence: opening,
    detail: impact ?? `${own.sentence} ${own.detail ?? ''}`.trimEnd(),
    withoutBroker: clients,
  };
}

function intersect(a: Span, b: Span): readonly Span[] {
  const both = { fromUs: Math.max(a.fromUs, b.fromUs), untilUs: Math.min(a.untilUs, b.untilUs) };
  return both.fromUs < both.untilUs ? [both] : [];
}

function measureS({ fromUs, untilUs }: Span): number {
  return (untilUs - fromUs) / SECOND_US;
}
