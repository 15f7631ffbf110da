/** Sums up a drill as an answer: the verdict, why, what to do, and a row for each failover. */
import type { ToolAnswer, AnswerCell, AnswerRow } from '../../analysis/result/answer.ts';
import { createAnswer } from '../../output/words/create-answer.ts';
import { capitalise, formatCounted, formatNumber, formatSeconds, list } from '../../text/phrases.ts';
import type { DrillResult, FailoverResult } from './drill.ts';

type DrillFacts = Omit<DrillResult, 'answer'>;

export function buildDrillAnswer(facts: DrillFacts): ToolAnswer {
  const { failovers, caveats } = facts;
  const failed = selectByOutcome(failovers, 'not_recovered');
  const [label, rating, sentence] = chooseHeadline(facts);
  const reasons = [...new Set(failed.flatMap(({ reason }) => reason ?? []))];
  return createAnswer({
    label,
    gravity: rating,
    sentence,
    why: failed.length > 0 ? reasons.map((reason) => `It ${reason}.`).join(' ') : restartText(failovers),
    do_this:
      failed.length === 0
        ? null
        : { sentence: describeFix(facts), gain: '', price: '', lines: [], command: '' },
    table: { title: 'Failover', columns: ['recovery', 'lost', 'duplicates'], rows: failovers.map(buildRow) },
    caveats: [...listLossCaveats(failovers), ...caveats],
  });
}

function selectByOutcome(
  failovers: readonly FailoverResult[],
  wanted: FailoverResult['outcome'],
): readonly FailoverResult[] {
  return failovers.filter(({ outcome }) => outcome === wanted);
}

function chooseHeadline({
  verdict,
  failovers,
}: DrillFacts): readonly [label: string, rating: ToolAnswer['gravity'], sentence: string] {
  const tested = failovers.length - selectByOutcome(failovers, 'skipped').length;
  const share = (outcome: FailoverResult['outcome']): string =>
    `${selectByOutcome(failovers, outcome).length} of ${formatCounted(tested, 'failover')}`;
  if (verdict === 'not_recovered')
    return ['Not recovered', 'bad', `Your application did not recover from ${share('not_recovered')}.`];
  if (verdict === 'recovered') {
    const which = tested === 1 ? 'the failover' : `all ${tested} failovers`;
    return ['Recovered', 'good', `Your application recovered from ${which}.`];
  }
  const sentence =
    tested === 0
      ? 'Nothing was tested: every failover was skipped.'
      : `The drill was inconclusive for ${share('inconclusive')}.`;
  return ['Unknown', 'unsure', sentence];
}

/** The verdict is about recovery only, so it must not pass for "nothing was lost". */
function listLossCaveats(failovers: readonly FailoverResult[]): readonly string[] {
  const describe = (metric: 'lost' | 'dropped' | 'parked', subject: string): readonly string[] => {
    const names = failovers.filter((failover) => failover[metric] > 0).map(({ name }) => `"${name}"`);
    return names.length === 0 ? [] : [`${subject} were ${metric} in ${list(names)}.`];
  };
  const sentences = [
    ...describe('lost', 'Confirmed messages'),
    ...describe('dropped', 'Messages'),
    ...describe('parked', 'Messages'),
  ];
  return sentences.length === 0 ? [] : [`The verdict covers recovery only. ${sentences.join(' ')}`];
}

function restartText(failovers: readonly FailoverResult[]): string {
  const count = selectByOutcome(failovers, 'recovered').filter(({ restarts }) => restarts.length > 0).length;
  return count === 0
    ? ''
    : `It exited during ${formatCounted(count, 'failover')} and recovered because the drill restarted it, as systemd or Kubernetes would.`;
}

/** The tested fixes for the application's library, or else the pattern that works with every library. */
function describeFix({ failovers, consumes, publishes, mqtt }: DrillFacts): string {
  const fixes = [...new Set(failovers.flatMap(({ remedy }) => remedy ?? []))];
  if (fixes.length > 0) return fixes.map((fix) => `${capitalise(fix)}.`).join(' ');
  if (mqtt !== undefined && consumes.length === 0) {
    const resubscribe = mqtt.subscriptions === 0 ? '' : ', and subscribe again unless the session is present';
    return `Reconnect whenever the connection closes or a CONNECT is refused${resubscribe}.`;
  }
  return consumes.length === 0 && publishes
    ? 'Reconnect, open a new channel and redeclare what you use whenever the connection or channel closes.'
    : 'Whenever the connection or channel closes, or the consumer is cancelled, repeat your whole setup: ' +
        `queues, bindings, consumers and the state of their handlers.${publishes ? ' Replace the publishing channel too.' : ''}`;
}

function buildRow({
  name,
  title,
  outcome,
  back_s: seconds,
  reason,
  lost,
  twice: duplicates,
}: FailoverResult): AnswerRow {
  const count = (value: number, mark: AnswerCell['mark']): AnswerCell =>
    outcome === 'skipped'
      ? { value: null, text: '–', mark: 'none' }
      : { value, text: formatNumber(value), mark: value > 0 ? mark : 'none' };
  const recovery: AnswerCell =
    outcome === 'recovered'
      ? { value: seconds, text: formatSeconds(seconds ?? 0), mark: 'none' }
      : { value: null, text: outcome.replace('_', ' '), mark: 'none' };
  return {
    name: title === name ? name : `${name}: ${title}`,
    cells: [recovery, count(lost, 'lost'), count(duplicates, 'twice')],
    role: 'other',
    remark: outcome === 'not_recovered' ? (reason ?? '') : '',
    set: [],
  };
}
