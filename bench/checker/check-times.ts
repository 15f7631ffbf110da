/** Checks each duration and each moment in a sentence against the spans of the run. */
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { TrackedMessage, RunRecording } from './recording.ts';
import { namesOf, namesWithin, type StatedQuantity, type Sentence } from './sentences.ts';
import { settingsOf } from './settings.ts';
import { measureSpan, longestWait, type UncertainSpan, type SpanKind, spansOf, waitKinds } from './spans.ts';
import { contains, exactly, largest, nearestText, type AllowedRange, type Violation } from './violation.ts';

type TimeKind = SpanKind | 'age' | 'setting';

const ANY_OUTAGE: readonly TimeKind[] = [...waitKinds, 'outage', 'fault'];

/** The first pattern that matches decides. */
const KEYWORDS: readonly (readonly [RegExp, ...TimeKind[]])[] = [
  [/\bttl\b|needs|heartbeat|timeout|ticktime|expires/, 'setting', 'failover'],
  [/\blate\b|stayed|end-to-end latency/, 'age'],
  [/latency/, 'age', 'setting'],
  [/\bled\b|leader|took over|failed over|^ later/, 'failover', 'outage', 'fault'],
  [/confirm|puback|receipt|had messages re(?:fus|ject)ed/, 'confirm'],
  [/(?:stalled |^)publishers? (?:§.|[& ])+(?:for (?:up to )?)?$/, 'confirm', 'publish', 'blocked'],
  [/(?:stalled |^)(?:consumers?|the consumers of queues?) (?:§.|[& ])+(?:for (?:up to )?)?$/, 'delivery'],
  [/blocked|read no message/, 'blocked', 'confirm', 'publish'],
  [
    /no (?:new )?messages?\b|(?:gets?|got|receive[ds]?|forwarded) nothing|consum(?:ed|ing)|deliver|(?:is|are) waiting/,
    'delivery',
  ],
  [/not (?:publish|send)/, 'publish', 'confirm', 'blocked'],
  [/declaration|subscription/, 'request'],
  [/wait|stall/, ...waitKinds, 'fault'],
  [/\blink .* was down/, 'fault'],
  [/unavailable|\bdown\b/, ...ANY_OUTAGE],
  [/partition|frozen|suspended|disk space|memory high watermark|slow/, 'fault'],
  [/power|killed|reach|stopped|alarm|delay/, 'fault', 'outage', 'setting'],
];

/** The error of a percentile that is read from a histogram with 128 buckets for each doubling. */
const PERCENTILE_ERROR = 0.004;

/** A message that took this long to reach its queue did not spend that time there. */
const HELD_UP_US = 500_000;

export function checkTimes(sentence: Sentence, recording: RunRecording): readonly Violation[] {
  return sentence.quantities.flatMap((quantity) => {
    const before = quantity.before.replace(/(?<= & .*)waited up to $/, 'for ');
    const problems = perSubject({ ...quantity, before }, sentence).map((each) =>
      checkTime(each, sentence, recording),
    );
    if (before === quantity.before) return problems.flat();
    // In `publisher "a" and consumer "b" waited up to 10 s`, the duration is that of one of them.
    return problems.some(({ length }) => length === 0) ? [] : problems.at(-1)!;
  });
}

function checkTime(
  quantity: StatedQuantity,
  sentence: Sentence,
  recording: RunRecording,
): readonly Violation[] {
  if (quantity.unit !== 'time') return [];
  const { text, value, rounding, before, after } = quantity;
  if (before.endsWith('lasted ') && sentence.masked.startsWith('the alarm'))
    return checkLength(
      quantity,
      sentence,
      'alarm',
      listEndedAlarms(recording).map(({ lengthUs }) => exactly(lengthUs)),
    );
  if (after.startsWith(' in all') && sentence.masked.startsWith('the alarm was raised'))
    return checkLength(quantity, sentence, 'alarms', listAlarmTotals(recording));
  if (/out of service for (?:up to )?$/.test(before))
    return checkLength(quantity, sentence, 'blackout', listBlackouts(recording));
  if (before.endsWith('messages waited up to '))
    return checkLength(quantity, sentence, 'age', ages(recording));
  if (before.endsWith('back at work within ')) {
    const { min, max } = longestWait(spansOf(recording));
    const reconnectUs = measureLongestReconnect(recording);
    return checkLength(quantity, sentence, 'recovery', [{ min, max: Math.max(max, reconnectUs) }]);
  }
  if (before.endsWith('confirm took '))
    return checkLength(quantity, sentence, 'confirm latency', listMedianConfirms(sentence, recording));
  if (/stayed in .* for up to $/.test(before)) return checkStay(quantity, sentence, recording);
  const isMoment = /\b(?:since|at|from|until) (?:about )?$/.test(before) || text.includes(':');
  const kinds: readonly TimeKind[] | undefined = sentence.text.includes('(median)')
    ? ['age']
    : (kindsIn(before) ?? kindsIn(after) ?? (isMoment ? kindsIn(sentence.masked) : undefined));
  const spans = spansFor(kinds, quantity, sentence, recording);
  const listMoments = (): readonly AllowedRange[] =>
    // The time of an alarm is checked against its record, because the first of several can be too short for a span.
    sentence.masked.startsWith('the alarm was raised')
      ? recording.events('alarm_set').map(({ timeUs }) => inSeconds(exactly(timeUs)))
      : moments(spans, sentence, recording);
  const ranges = isMoment ? listMoments() : durations(kinds, spans, `${before}#${after}`, recording);
  if (ranges.some((range) => contains(range, value, rounding + 1e-6))) return [];
  return [
    {
      kind: `wrong ${isMoment ? 'moment' : 'duration'}: ${kinds?.[0] ?? 'anything'}`,
      claim: sentence.text,
      problem: `${text} is stated; the journal has ${nearestText(ranges, value)} s`,
    },
  ];
}

function checkLength(
  { text, value, rounding }: StatedQuantity,
  { text: claim }: Sentence,
  kind: string,
  rangesUs: readonly AllowedRange[],
): readonly Violation[] {
  const ranges = rangesUs.map(inSeconds);
  if (ranges.some((range) => contains(range, value, rounding + 1e-6))) return [];
  const problem = `${text} is stated; the journal has ${nearestText(ranges, value)} s`;
  return [{ kind: `wrong duration: ${kind}`, claim, problem }];
}

/** For each publisher that the sentence names. */
function listMedianConfirms(
  { names }: Sentence,
  { messages, clients }: RunRecording,
): readonly AllowedRange[] {
  return names.flatMap((name) => {
    const latenciesUs = messages
      .filter(({ client }) => clients.get(client)?.name === name)
      .flatMap(({ confirmedUs, lastAttemptUs }) => (confirmedUs === null ? [] : confirmedUs - lastAttemptUs))
      .toSorted((a, b) => a - b);
    const [lowUs, highUs] = [Math.floor, Math.ceil].map(
      (round) => latenciesUs[round((latenciesUs.length - 1) / 2)],
    );
    return lowUs === undefined
      ? []
      : { min: lowUs * (1 - PERCENTILE_ERROR), max: highUs! * (1 + PERCENTILE_ERROR) };
  });
}

/** The lengths of the periods in which no node ran. */
function listBlackouts(recording: RunRecording): readonly AllowedRange[] {
  const running = new Set<unknown>();
  const lengths: AllowedRange[] = [];
  let sinceUs = 0;
  for (const { timeUs, fields } of recording.events('node_state')) {
    if (fields['state'] === 'running') {
      if (running.size === 0) lengths.push(exactly(Math.min(timeUs, recording.endUs) - sinceUs));
      running.add(fields['node']);
    } else if (running.delete(fields['node'])) sinceUs = timeUs;
  }
  return lengths;
}

function measureLongestReconnect(recording: RunRecording): number {
  const opened = recording.events('connection_opened');
  return largest(
    recording.events('connection_lost').map(({ timeUs, fields: { workload } }) => {
      const next = opened.find((each) => each.timeUs >= timeUs && each.fields['workload'] === workload);
      return (next?.timeUs ?? timeUs) - timeUs;
    }),
  );
}

/** An alarm lasts from its record until it is cleared, or its node changes state. */
function listEndedAlarms(
  recording: RunRecording,
): readonly { readonly key: string; readonly lengthUs: number }[] {
  const ends = recording.events('alarm_cleared', 'node_state');
  return recording.events('alarm_set').flatMap(({ timeUs, fields: { node, resource } }) => {
    const end = ends.find(
      (each) =>
        each.timeUs > timeUs &&
        each.fields['node'] === node &&
        (each.fields['resource'] ?? resource) === resource,
    );
    return end === undefined ? [] : { key: JSON.stringify([node, resource]), lengthUs: end.timeUs - timeUs };
  });
}

/** The total time for which each alarm was set, by node and resource. */
function listAlarmTotals(recording: RunRecording): readonly AllowedRange[] {
  return [...groupBy(listEndedAlarms(recording), ({ key }) => key).values()].map((alarms) =>
    exactly(alarms.reduce((sum, { lengthUs }) => sum + lengthUs, 0)),
  );
}

/** In `9 messages stayed in queue "a" for up to 3 s`, one has stayed that long, and nine no longer. */
function checkStay(
  { text, value, rounding }: StatedQuantity,
  { text: claim, names, quantities: [count] }: Sentence,
  { copies }: RunRecording,
): readonly Violation[] {
  const stays = copies
    .filter(({ queue, deliveries }) => names.includes(queue) && deliveries.length === 0)
    .filter(({ routedUs, message }) => routedUs - message.publishedUs < HELD_UP_US)
    .flatMap(({ endings, drainedUs, message }) =>
      [...endings.map(({ timeUs }) => timeUs), ...(drainedUs === null ? [] : [drainedUs])].map(
        (timeUs) => (timeUs - message.publishedUs) / 1_000_000,
      ),
    );
  const isLongest = stays.some((stay) => Math.abs(stay - value) <= rounding + 1e-6);
  if (isLongest && stays.filter((stay) => stay <= value + rounding + 1e-6).length >= count!.value) return [];
  const problem = `${text} is stated; the journal has ${nearestText(stays.map(exactly), value)} s`;
  return [{ kind: 'wrong duration: age', claim, problem }];
}

/** In `stalled publisher "a" and consumer "b" for 10 s`, the duration has to be true of each. */
function perSubject(quantity: StatedQuantity, { names }: Sentence): readonly StatedQuantity[] {
  const subjects = quantity.before.split(/ & (?=(?:publisher|(?:the )?consumer|client)s? )/);
  if (subjects.length === 1) return [quantity];
  return subjects.map((before) => ({ ...quantity, before, names: namesWithin(before, names) }));
}

function kindsIn(words: string): readonly TimeKind[] | undefined {
  const [, ...kinds] = KEYWORDS.find(([pattern]) => pattern.test(words)) ?? [];
  return kinds.length === 0 ? undefined : kinds;
}

/** The spans of these kinds. A wait has to be that of a client or queue that the clause names, if it names any. */
function spansFor(
  kinds: readonly TimeKind[] | undefined,
  quantity: StatedQuantity,
  sentence: Sentence,
  recording: RunRecording,
): readonly UncertainSpan[] {
  const { clients, queues } = namesOf(recording);
  const named = [quantity, sentence]
    .flatMap(({ names }) => [clients, queues].map((known) => names.filter((name) => known.has(name))))
    .find((names) => names.length > 0);
  return spansOf(recording).filter(
    ({ kind, names }) =>
      (kinds?.includes(kind) ?? true) &&
      (named === undefined || !waitKinds.includes(kind) || names.some((name) => named.includes(name))),
  );
}

function inSeconds({ min, max }: AllowedRange): AllowedRange {
  return { min: min / 1_000_000, max: max / 1_000_000 };
}

/** A moment is the beginning or the end of a span, or the time of a record about something that the sentence names. */
function moments(
  spans: readonly UncertainSpan[],
  { names }: Sentence,
  recording: RunRecording,
): readonly AllowedRange[] {
  const isNotable = (span: UncertainSpan): boolean => span.isOpen || measureSpan(span).max >= NOTABLE_US;
  const events = recording
    .events()
    .filter(({ fields }) => Object.values(fields).some((value) => names.includes(String(value))));
  const starts = [...recording.clients].filter(
    ([client, { name }]) => names.includes(client) || names.includes(name),
  );
  // A replicated queue loses its quorum when a node stops, and no record names the queue.
  const stops = names.some((name) => namesOf(recording).queues.has(name))
    ? recording.events('node_state', 'nodedown')
    : [];
  return [
    ...spans.filter(isNotable).flatMap(({ from, until }) => [from, until]),
    ...[...events, ...stops, ...recording.events('fault_began')].map(({ timeUs }) => exactly(timeUs)),
    ...starts.map(([, { startUs }]) => exactly(startUs)),
    exactly(recording.endUs),
  ].map(inSeconds);
}

/** Shorter gaps are everywhere in a run, so any moment would be the beginning of one. */
const NOTABLE_US = 3_000_000;

function durations(
  kinds: readonly TimeKind[] | undefined,
  spans: readonly UncertainSpan[],
  words: string,
  recording: RunRecording,
): readonly AllowedRange[] {
  if (/longest wait|wait\b.*(?:at most|up to)/.test(words) && kinds?.includes('confirm') === true)
    return [inSeconds(longestWait(spans))];
  return [
    ...spans.map(measureSpan).map(inSeconds),
    ...((kinds?.includes('age') ?? true) ? ages(recording).map(inSeconds) : []),
    ...((kinds?.includes('setting') ?? true) ? settingsOf(recording).seconds.map(exactly) : []),
  ];
}

/** By queue, publisher and priority: the median and the longest time from a publish until its message left. */
function ages({ copies, clients, endUs }: RunRecording): readonly AllowedRange[] {
  const findPriority = ({ client, sequence }: TrackedMessage): number => {
    const spec = clients.get(client);
    return spec?.kind === 'publish' ? (spec.priorities[(sequence - 1) % spec.priorities.length] ?? 0) : 0;
  };
  const groups = [
    copies,
    ...groupBy(copies, ({ queue }) => queue).values(),
    ...groupBy(copies, ({ queue, message }) => `${queue}\n${message.client}`).values(),
    ...groupBy(copies, ({ queue, message }) => `${queue}\n${findPriority(message)}`).values(),
  ];
  // A duplicate may come much later than the first delivery.
  const firsts = copies.filter(
    (copy) => copy.message.copies.find(({ deliveries }) => deliveries.length > 0) === copy,
  );
  return [...groups, firsts].flatMap((group) => {
    const handled = group.flatMap(({ handledUs, deliveries, isAutoAcked, message }) => {
      const doneUs = handledUs ?? (isAutoAcked ? deliveries[0]?.timeUs : undefined);
      return doneUs === undefined ? [] : [doneUs - message.publishedUs];
    });
    const ended = group.flatMap(({ endings, message }) =>
      endings.map(({ timeUs }) => timeUs - message.publishedUs),
    );
    const left = group.filter(({ drains }) => drains > 0).map(({ message }) => endUs - message.publishedUs);
    // The age of a dead letter counts from its arrival in the queue.
    const endedHere = group.flatMap(({ endings, routedUs }) =>
      endings.map(({ timeUs }) => timeUs - routedUs),
    );
    const drained = group.flatMap(({ drainedUs, message }) =>
      drainedUs === null ? [] : [drainedUs - message.publishedUs],
    );
    return [handled, ended, endedHere, left, drained].flatMap((values) => {
      if (values.length === 0) return [];
      const sorted = values.toSorted((a, b) => a - b);
      const median = {
        min: sorted[(sorted.length - 1) >> 1]! * (1 - PERCENTILE_ERROR),
        max: sorted[sorted.length >> 1]! * (1 + PERCENTILE_ERROR),
      };
      return [median, exactly(largest(values))];
    });
  });
}
