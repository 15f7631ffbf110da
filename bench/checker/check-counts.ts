/** Checks each count in a sentence. The words around a number say what it counts. */
import {
  byConfirm,
  counters,
  type CountKind,
  lost,
  type Scope,
  buildScope,
  wholeRun,
  countByFate,
} from './counts.ts';
import type { RunRecording } from './recording.ts';
import { namesOf, type StatedQuantity, type Sentence } from './sentences.ts';
import { settingsOf } from './settings.ts';
import { contains, nearestText, type AllowedRange, type Violation } from './violation.ts';

/** The first pattern that matches decides, so specific ones come first. */
const KEYWORDS: readonly (readonly [RegExp, ...CountKind[]])[] = [
  [/\b(?:one|a) queue lost|lost from|\blacks|missing from|another queue (?:also )?received/, 'lostFromQueue'],
  [/unreachable|unavailable|cannot be read/, 'unreachable'],
  [/only on|one side|at risk/, 'oneSided'],
  [/queued (?:twice|more than once)/, 'queuedTwice'],
  [/^ cop(?:y|ies) of/, 'droppedCopies'],
  [/(?:never|not) read|unread by/, 'unread'],
  [/dead.letter/, 'deadLetters', 'dropped'],
  [/\b(?:lost|loses?|loss|gone|discarded)\b/, 'lost', 'lostFromQueue'],
  [/not (?:be )?(?:sen[dt]|publish)|never (?:sent|published)|unsent/, 'unsent'],
  [/nack|refused/, 'nacked'],
  [/reject/, 'nacked', 'dropped'],
  [/blocked/, 'blocked', 'unsent'],
  [/redeliver/, 'redelivered', 'duplicated', 'unacknowledged'],
  [/twice|duplicat|more than once/, 'duplicated', 'queuedTwice'],
  [/the same|not acknowledged|unacknowledged|never acknowledged/, 'unacknowledged'],
  [/acknowledged/, 'ackedYetWaiting'],
  [/arrived|received|\btook\b|\bread\b|(?:were|was) (?:delivered|consumed)/, 'received'],
  [/returned|times? in all/, 'returned'],
  [/unroutable|no queue|no binding|not routed/, 'unroutable'],
  [/in a running queue/, 'heldBack'],
  [/dropped|never left|expired|purged|deleted with/, 'dropped'],
  [/stayed/, 'overdue'],
  [/skipped/, 'skipped'],
  [
    /\bwait|unread|queued|backlog|still in|remain|left behind|not consumed|stuck|stranded/,
    'waiting',
    'blocked',
  ],
  [/\bdied|crashed|such messages/, 'crashes'],
  [/\bcalls?\b/, 'calls'],
  [/\bmoved|forwarded/, 'forwarded'],
  [/unconfirmed|(?:not|never) confirmed|no confirm/, 'unconfirmed'],
];

const THINGS =
  /^ (?:\w+ )?(queue|node|pod|member|replica|part|zone|publisher|consumer|client|fault|step|boot)s?\b/;
const UNCHECKED_UNIT = /^ ?(?:%|[kmgt]i?b\b|bytes?\b|\/s\b|[kmg]bit)/;
const SETTING = /at a time|prefetch|limit|\bline $|priority $|no more than $|(?:\bis|not|=|scaled to) $/;

/** `verdict` supplies the subject of a sentence such as `20 of 60 confirmed messages.` */
export function checkCounts(sentence: Sentence, recording: RunRecording, verdict = ''): readonly Violation[] {
  return sentence.quantities
    .filter(({ unit }) => unit === 'count')
    .flatMap((quantity) => checkCount(quantity, sentence, recording, verdict.toLowerCase()))
    .map((violation) => ({ ...violation, claim: sentence.text }));
}

type Finding = Omit<Violation, 'claim'>;

function checkCount(
  quantity: StatedQuantity,
  sentence: Sentence,
  recording: RunRecording,
  verdict: string,
): Finding[] {
  const { text, value, total, before, after } = quantity;
  // Versions and sizes are not in the journal.
  if (/^\d+\.\d/.test(text) || before.endsWith('rabbitmq ') || UNCHECKED_UNIT.test(after)) return [];
  const thing = THINGS.exec(after)?.[1];
  if (thing !== undefined && !/message/.test(THINGS.exec(after)![0]))
    return checkThings(quantity, thing, recording);
  // A step that repeats.
  if (before.trim() === '' && after.trim().replace('.', '') === 'times')
    return checkThings(quantity, 'step', recording);
  const isAboutMessages = /^ (?:\w+ )?messages?\b/.test(after);
  if (!isAboutMessages && recording.events().some(({ fields }) => fields['code'] === value)) return [];
  const isSetting = settingsOf(recording).numbers.has(value);
  if (isSetting && (SETTING.test(before) || SETTING.test(after))) return [];

  const scopes = listScopes(quantity, sentence, recording);
  const findings: Finding[] = [];
  const isTotal = total === null && /^(?:all|of) $/.test(before);
  if (total !== null || isTotal) {
    const totals = scopes.flatMap((scope) =>
      listRanges(['total', 'routable', 'planned', 'calls'], scope, after, true),
    );
    if (!totals.some((range) => contains(range, total ?? value)))
      findings.push(mismatch('total', total ?? value, totals));
  }
  const kinds =
    kindsIn(after) ??
    kindsIn(before) ??
    (isTotal || verdict.startsWith('nothing') ? undefined : kindsIn(verdict));
  if (kinds === undefined && (isTotal || isSetting)) return findings;
  const all = Object.keys(counters) as CountKind[];
  const ranges = scopes.flatMap((scope) => listRanges(kinds ?? all, scope, `${before}${after}`, false));
  if (ranges.some((range) => contains(range, value))) return findings;
  const misnamed = kinds?.[0] === 'lost' ? notLost(value, recording) : null;
  return [...findings, misnamed ?? mismatch(kinds?.[0] ?? 'anything', value, ranges)];
}

function kindsIn(words: string): readonly CountKind[] | undefined {
  const [, ...kinds] = KEYWORDS.find(([pattern]) => pattern.test(words)) ?? [];
  if (kinds.length === 0) return undefined;
  // A loss from one of several queues has to be worded as one.
  return kinds[0] === 'lost' && !/queue|§/.test(words) ? ['lost'] : kinds;
}

/** The whole run; and each client or queue that the sentence names, alone and together with the others. */
function listScopes(quantity: StatedQuantity, sentence: Sentence, recording: RunRecording): readonly Scope[] {
  const known = namesOf(recording);
  const nodes = (quantity.names.length > 0 ? quantity : sentence).names.filter((name) =>
    known.nodes.has(name),
  );
  const names = sentence.names.filter((name) => known.queues.has(name) || known.clients.has(name));
  // Without a name, the sentence may continue an earlier one about a single queue or client: `40 messages wait there.`
  const isContinued = /\bthere\b|\b(?:in|for|behind) (?:it|them)\b|cluster/.test(sentence.masked);
  const singles = isContinued ? [...known.queues] : [];
  const groups = [...(names.length > 1 ? [names] : []), ...[...names, ...singles].map((name) => [name])];
  return [wholeRun(recording, nodes), ...groups.map((group) => buildScope(recording, group, nodes))];
}

function listRanges(
  kinds: readonly CountKind[],
  scope: Scope,
  words: string,
  isTotal: boolean,
): readonly AllowedRange[] {
  const isConfirmed = /(?<!not |never |un)confirmed/.test(words);
  const parts = isConfirmed ? [byConfirm(scope, true)] : [scope];
  // `12 of 100 messages are lost. None of them was confirmed.`
  if (!isConfirmed && !isTotal && (kinds.includes('lost') || words.includes('unconfirmed')))
    parts.push(byConfirm(scope, false));
  return parts.flatMap((part) => kinds.flatMap((kind) => counters[kind](part)));
}

function mismatch(kind: string, value: number, ranges: readonly AllowedRange[]): Finding {
  return {
    kind: `wrong count: ${kind}`,
    problem: `${value} is stated; the journal has ${nearestText(ranges, value)}`,
  };
}

/**
 * A finding if the number is only reached with messages whose publisher was blocked, or was notified of the failure.
 */
function notLost(value: number, recording: RunRecording): Finding | null {
  const scope = wholeRun(recording);
  const { max } = lost(scope);
  const others = (['blocked', 'nacked', 'returned'] as const)
    .map((fate) => ({ fate, count: countByFate(scope, [fate]).min }))
    .filter(({ count }) => count > 0);
  const sum = others.reduce((all, { count }) => all + count, 0);
  if (sum === 0 || value > max + sum || value < sum) return null;
  return {
    kind: `called lost: ${others.map(({ fate }) => fate).join(', ')}`,
    problem: `of these, ${others.map(({ fate, count }) => `${count} were ${fate}`).join(' and ')}`,
  };
}

/** A number of queues, nodes, clients, steps or failed boots cannot exceed those that exist. */
function checkThings({ value, total }: StatedQuantity, thing: string, recording: RunRecording): Finding[] {
  const { nodes, queues } = namesOf(recording);
  const sizes: Readonly<Record<string, number>> = {
    queue: queues.size,
    publisher: recording.clients.size,
    consumer: recording.clients.size,
    client: recording.clients.size,
    fault: recording.events('fault_began').length,
    boot: recording.events('resource_exhausted').filter(({ fields }) => fields['retained'] === 'wal_recovery')
      .length,
    step: recording.events('fault_began').length,
  };
  const range = { min: 0, max: sizes[thing] ?? nodes.size };
  return contains(range, total ?? value) && value <= (total ?? value)
    ? []
    : [mismatch(`${thing}s`, total ?? value, [range])];
}
