/** Words the cause of a part of the damage, by the link of its chain that states it. */
import { callTimedOut } from '../../world/records/applications.ts';
import type { ProblemCause } from '../../analysis/result/problems.ts';
import { formatSubject, formatNounWithNames } from '../words/phrases.ts';
import { listShownSettings, listKeyFaults } from '../words/why-lines.ts';
import {
  findDecidingLink,
  findOutageCondition,
  findStatedLink,
} from '../../analysis/causes/chain/shorten.ts';
import type { ChainLink } from '../../analysis/result/chain.ts';
import type { PartTrace } from '../../analysis/causes/chain/damage-parts.ts';
import { describeLink } from '../clauses/describe-chain.ts';

export type StatedCause = Required<
  Pick<ProblemCause, 'kind' | 'actor' | 'text' | 'settings' | 'hazard' | 'rule'>
> &
  Partial<Pick<ProblemCause, 'is_mixed' | 'decided_by' | 'ended_at' | 'faults'>> &
  Pick<ChainLink, 'identity'>;

const FINAL_WAITS: ReadonlySet<string> = new Set([
  'wait_no_reopen',
  'wait_no_resubscribe',
  'wait_no_reconnect',
]);

const NO_CAUSE: StatedCause = { kind: '', actor: '', text: '', settings: [], hazard: '', rule: '' };

/** `stateUnroutable` words the messages that have no records. */
export function statePart(trace: PartTrace, stateUnroutable: () => StatedCause): StatedCause {
  switch (trace.kind) {
    case 'chain':
      return { ...stateChain(trace), ...(trace.isMixed && { is_mixed: true }) };
    case 'no_connection': {
      const { kind, publisher } = trace;
      return {
        ...NO_CAUSE,
        kind,
        actor: publisher,
        text: `${formatSubject('publisher', [publisher])} had no connection.`,
      };
    }
    case 'handler_interrupted': {
      const { kind, consumers, settings } = trace;
      const text = `The work of ${formatNounWithNames('consumer', consumers)} was cut short, and began again with the next delivery.`;
      return { ...NO_CAUSE, kind, actor: consumers[0]!, text, settings };
    }
    case 'unroutable':
      return stateUnroutable();
  }
}

function stateChain({ cause, chain }: Extract<PartTrace, { kind: 'chain' }>): StatedCause {
  const links = chain?.links.map(describeLink) ?? [];
  const link = findStatedLink(links);
  if (link === undefined) return NO_CAUSE;
  const { kind, actor, identity, text, ended_at: endedAt } = link;
  // That a client gave up says nothing about what had happened to it.
  const before = findOutageCondition(links) ?? (FINAL_WAITS.has(kind) ? findDecidingLink(links) : undefined);
  // That calls timed out is their outcome, and not yet a cause.
  const deciding = kind === callTimedOut.name ? findDecidingLink(links) : undefined;
  return {
    kind,
    actor,
    text: deciding ? `${deciding.text} ${text}` : text,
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
