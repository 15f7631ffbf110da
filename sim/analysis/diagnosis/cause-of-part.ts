/** Finds the cause of a part of the damage: the one link of its chain that can stand for the others. */
import { callTimedOut } from '../../world/records/applications.ts';
import type { ProblemCause } from '../result/problems.ts';
import { findDecidingLink, findOutageCondition, findStatedLink } from '../causes/chain/shorten.ts';
import type { PartTrace } from '../causes/chain/damage-parts.ts';
import { listKeyFaults, listShownSettings } from './shown-settings.ts';
import type { FoundLink } from '../result/diagnosis.ts';
import type { StatementList } from './statements.ts';
import type { Unworded } from '../result/unworded.ts';

export type PartCause = Required<
  Pick<ProblemCause<Unworded>, 'kind' | 'actor' | 'text' | 'settings' | 'hazard' | 'rule'>
> &
  Partial<Pick<ProblemCause<Unworded>, 'is_mixed' | 'decided_by' | 'ended_at' | 'faults'>> &
  Pick<FoundLink, 'identity'>;

const FINAL_WAITS: ReadonlySet<string> = new Set([
  'wait_no_reopen',
  'wait_no_resubscribe',
  'wait_no_reconnect',
]);

const NO_CAUSE: PartCause = { kind: '', actor: '', text: null, settings: [], hazard: '', rule: '' };

/** `explainUnroutable` explains the messages that have no records. `lead` has the links that "Why" begins with. */
export function findCauseOfPart(
  trace: PartTrace,
  statements: StatementList,
  explainUnroutable: () => PartCause,
  lead: readonly FoundLink[],
): PartCause {
  switch (trace.kind) {
    case 'chain':
      return { ...findCauseInChain(trace, statements, lead), ...(trace.isMixed && { is_mixed: true }) };
    case 'no_connection': {
      const { kind, publisher } = trace;
      return {
        ...NO_CAUSE,
        kind,
        actor: publisher,
        text: statements.add({ type: kind, publisher }),
      };
    }
    case 'handler_interrupted': {
      const { kind, consumers, settings } = trace;
      const text = statements.add({ type: kind, consumers });
      return { ...NO_CAUSE, kind, actor: consumers[0]!, text, settings };
    }
    case 'unroutable':
      return explainUnroutable();
  }
}

function findCauseInChain(
  { cause, chain }: Extract<PartTrace, { kind: 'chain' }>,
  statements: StatementList,
  lead: readonly FoundLink[],
): PartCause {
  const links = chain?.links.map(statements.addLink) ?? [];
  const link = findStatedLink(links);
  if (link === undefined) return NO_CAUSE;
  const { kind, actor, identity, text, ended_at: endedAt } = link;
  const nearest = findDecidingLink(links);
  const isUnstatedStrategy =
    nearest?.role === 'strategy' && !lead.some((each) => each.key && each.identity === nearest.identity);
  // That a client gave up, or that a node discarded its side, says nothing about what had happened to it.
  const before =
    findOutageCondition(links) ?? (FINAL_WAITS.has(kind) || isUnstatedStrategy ? nearest : undefined);
  // That calls timed out is their outcome, and not yet a cause.
  const deciding = kind === callTimedOut.name ? nearest : undefined;
  return {
    kind,
    actor,
    text: deciding ? statements.join(deciding.text, text) : text,
    ...(!deciding && identity !== undefined && { identity }),
    settings: listShownSettings(link, links),
    ...(before &&
      before !== link &&
      before !== deciding && {
        decided_by: { text: before.text, settings: listShownSettings(before, links) },
      }),
    ...(endedAt !== undefined && { ended_at: endedAt }),
    faults: listKeyFaults(links),
    hazard: cause?.hazard ?? '',
    rule: cause?.rule ?? link.rule,
  };
}
