/** Judges the answer to one textbook scenario. Each check reads the result, and none the code that words the answer. */
import type { ChainLink } from '../../sim/analysis/result/chain.ts';
import type { RunResult, TimelineEvent } from '../../sim/analysis/result/result.ts';
import { listWaitCauses, getPeriod } from '../../sim/analysis/result/wait-cause.ts';
import { findLongestWait, toLaneWait } from '../../sim/analysis/result/waits.ts';

export interface TextbookFlaw {
  readonly kind: 'two numbers' | 'incomplete why';
  readonly problem: string;
}

export function checkWhy(result: RunResult): readonly TextbookFlaw[] {
  const { answer } = result;
  // A gap in the records is no flaw, as long as "Why" admits it.
  if (answer.chain?.complete === false) return [];
  return listMissingParts(result).map((problem) => ({ kind: 'incomplete why', problem }));
}

function listMissingParts(result: RunResult): readonly string[] {
  const { answer, timeline } = result;
  const waitCauses = listWaitCauses(result);
  const effect = answer.lead;
  if (effect === undefined) return answer.why === '' ? ['the fault that it survived'] : [];
  const all = answer.chain?.links ?? [];
  const links = all.filter(({ key }) => key);
  const impact = links.findLast(({ role }) => role === 'impact');
  const fromS = Math.min(...links.flatMap(({ fault }) => fault?.time ?? []));
  if (impact === undefined) return ['the harm'];
  if (fromS === Infinity) return ['the trigger'];
  const waitCause = waitCauses[effect.waitCause ?? -1];
  const period = waitCause && getPeriod(waitCause);
  const untilS = period?.until ?? impact.time;
  const hasHappened = (isMeant: (event: TimelineEvent) => boolean): boolean =>
    timeline.some((event) => event.time >= fromS && event.time <= untilS && isMeant(event));
  const has = (isMeant: (link: ChainLink) => boolean): boolean => links.some(isMeant);
  const parts: readonly (readonly [part: string, isMissing: boolean])[] = [
    ['a setting', all.every(({ settings, timers = [] }) => settings.length + timers.length === 0)],
    [
      'who declared whom down',
      hasHappened(({ event, reason }) => event === 'nodedown' && reason === 'net_tick_timeout') &&
        !has(({ text }) => /declared \S+ down/.test(text)),
    ],
    [
      'the pause',
      hasHappened(({ event }) => event === 'node_paused') && !has(({ text }) => text.includes('paused')),
    ],
    [
      'what autoheal did',
      hasHappened(({ event }) => event === 'autoheal_winner') && !has(({ text }) => /autoheal/i.test(text)),
    ],
    // A silence always ends: the peer answers, or is declared down.
    [
      'why the stall never ends',
      period?.until === null && impact.kind === 'wait_silence' && !hasStopped(result),
    ],
  ];
  return parts.flatMap(([part, isMissing]) => (isMissing ? part : []));
}

/** A publisher that stops during a stall leaves it without an end. */
function hasStopped(result: RunResult): boolean {
  const wait = findLongestWait(result, 'confirm');
  return wait?.end === 'cut_short' && toLaneWait(wait).until < result.duration;
}
