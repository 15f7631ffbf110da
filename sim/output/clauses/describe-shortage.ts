/** Words an alarm or a crash that the workload caused: what filled the node, and what followed. */
import type { Shortage } from '../../analysis/facts/cluster/fact.ts';
import { formatMoment, listFew, formatSeconds, formatTimes } from '../../text/phrases.ts';
import { describeFailedBoots, describeFilling, describeLimit, describeUnaware } from './shortage-words.ts';
import {
  type ShortageFacts,
  explainShortage,
  findAlarm,
} from '../../analysis/causes/chain/explain-shortage.ts';

export function describeShortage(shortage: Shortage, facts: ShortageFacts): string {
  const { context, crashes } = explainShortage(shortage, facts);
  const { shortage: first } = context;
  return joinSentences(
    `${describeLimit(context)}.`,
    first.effect === 'alarm' ? describeAlarm(first, facts) : '',
    describeFilling(context),
    describeUnaware(context),
    describeFailedBoots(first, crashes.at(-1) ?? first, Math.max(0, crashes.length - 1)),
    first.effect === 'alarm' ? describeOtherAlarms(first, facts) : '',
  );
}

function describeAlarm(shortage: Shortage, facts: ShortageFacts): string {
  const alarm = findAlarm(shortage, facts);
  const scope = Object.keys(facts.resources).length > 1 ? 'publishers on every node' : 'all publishers';
  if (alarm === undefined) return `The alarm blocked ${scope}.`;
  const end = alarm.until === null ? 'never cleared' : `lasted ${formatSeconds(alarm.until - alarm.from)}`;
  return joinSentences(`The alarm blocked ${scope} and ${end}.`, describeRecurrence(shortage, facts));
}

function describeRecurrence({ node, resource }: Shortage, { resources }: ShortageFacts): string {
  const { alarms: listed, alarm_count: count } = resources[node]!;
  // Only the count is stated if some alarms are not listed, because their total length is then unknown.
  if (count > listed.length) return `${node} raised an alarm ${formatTimes(count)}.`;
  const alarms = listed.filter((alarm) => alarm.resource === resource);
  if (alarms.length < 2) return '';
  const seconds = alarms.reduce((sum, { from, until }) => sum + (until ?? from) - from, 0);
  const total = `${alarms.at(-1)!.until === null ? 'more than ' : ''}${formatSeconds(seconds)}`;
  return `The alarm was raised ${formatTimes(alarms.length)} from ${formatMoment(alarms[0]!.from)} on, for ${total} in all.`;
}

function describeOtherAlarms({ node, resource }: Shortage, { shortages }: ShortageFacts): string {
  const alike = shortages.filter(
    (each) => each.effect === 'alarm' && each.resource === resource && each.node !== node,
  );
  const others = [...new Set(alike.map((each) => each.node))].toSorted();
  return others.length === 0 ? '' : `${listFew(others, 'other nodes')} raised a ${resource} alarm too.`;
}

export function joinSentences(...all: readonly string[]): string {
  return all.filter((sentence) => sentence !== '').join(' ');
}
