/**
 * What all causes share. A cause is the first matching row of a table (`lost-*.ts`, `causes-repeated.ts`,
 * `causes-reordered.ts`), which gives its kind, hazard, rule and sentence. Rows look at the last record about a message
 * and at the chain of records behind it (`because`), never at the scenario or at the time since a record. If no row
 * matches, the hazard is `unexplained`: such messages are counted and reported, never hidden.
 */
import type { DecisionMoment } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import { findRecords, findStep } from '../evidence/trace.ts';
import type { ChainEvent } from '../evidence/chain-event.ts';
import type { PlaceInChain, Reason } from '../evidence/explanation.ts';
import type { MessageOutcome } from '../../result/result.ts';
import { nameLink, nameQueue } from '../../../output/words/names.ts';
import { describeOutage } from '../../../output/words/outages.ts';
import { AMQP_091_WORDS, type Vocabulary } from '../../../output/words/vocabulary.ts';
import { findConsumerWords } from '../../../output/clauses/client-words.ts';
import type { CitedHazard } from '../../../../model/catalog/rules/hazard-id.ts';
import type { NodeOutage } from '../../result/outage.ts';

/** The hazard of messages whose fate no row explains. */
export const UNEXPLAINED = 'unexplained';

/** The reason for the fate of messages. Its time is that of the decision, or the end of the run if they only wait. */
export interface Cause extends Reason {
  readonly outcome: MessageOutcome;
  readonly decision: CauseDecision;
  /** The words of the publisher's protocol. */
  readonly words?: Vocabulary;
  /**
   * The step of the scenario behind the cause; null if there is none. `line` is its line in the file. A step that a
   * nemesis drew has the line of the nemesis, and no `label`. That tells apart the steps that are written on one line.
   */
  readonly fault: { readonly line: number; readonly timeUs: number; readonly label?: string } | null;
}

/** The decision behind a cause, as plain data. */
export interface CauseDecision {
  readonly timeUs: number;
  /** The node on which the decision was made; empty if unknown. */
  readonly node: string;
  /** The numbers of the record of the decision, and of its cause; 0 if there is none. */
  readonly record: number;
  readonly because: number;
}

/**
 * Names that a sentence can use; empty if unknown. A sentence receives `queue`, `source` and `link` as noun phrases,
 * such as `queue "orders"`.
 */
export interface CauseNames {
  /** The node on which the fate was decided. */
  readonly node: string;
  readonly queue: string;
  /** The leader that went on without the message, and the mirrors that counted as synchronised when it began. */
  readonly leader: string;
  readonly synchronised: readonly string[];
  readonly holders: readonly string[];
  /** `link` is a shovel or federation link, `ackMode` its acknowledgement mode. */
  readonly link: string;
  readonly ackMode: string;
  /** The queue from which a link or a dead letter came. */
  readonly source: string;
  /** The only node that has the queue. */
  readonly home: string;
  /** A second node, pod or worker node. */
  readonly other: string;
  readonly client: string;
  /** The `x-stream-offset` with which a consumer has subscribed. */
  readonly offset: string;
  /** The queue that a dead letter missed, or that did not accept a publish. */
  readonly target: string;
  /** Why it missed that queue, or found none, as a clause. */
  readonly missingRoute: string;
  /** The queue that nacked the output of a service. */
  readonly refusedBy: string;
  /** The exchange that found no queue; empty for the default exchange. */
  readonly exchange: string;
  /** The deleted exchange to which a hash ring led. */
  readonly deletedExchange: string;
  /** The error with which the broker closed a channel. */
  readonly reply: string;
  /** The words of the publisher's protocol, and those of the queue's consumers. */
  readonly words: Vocabulary;
  readonly consumerWords: Vocabulary;
}

/** All that is known of a kind of cause. */
export interface CauseWords {
  /** Such as `autoheal`. */
  readonly kind: string;
  /**
   * The names that tell two causes of this kind apart. Causes that agree in them are counted as one and get the
   * sentence of the first, so `text` must use no other name.
   */
  readonly identity: readonly Exclude<keyof CauseNames, 'words' | 'consumerWords'>[];
  /** Keeps apart the rows of one kind that say different things. */
  readonly variant?: number;
  readonly chain?: PlaceInChain | undefined;
  readonly hazard: CitedHazard;
  /** Absent if the record behind the cause cites the rule. */
  readonly rule?: string | undefined;
  /** The outage of `node` that is stated before the sentence. */
  readonly after?: NodeOutage['how'] | undefined;
  /** The sentence, without ids of messages. */
  readonly text: (names: CauseNames) => string;
  /** For a `text` that tells of that outage in its own words: what is left to say if the outage is stated elsewhere. */
  readonly rest?: ((names: CauseNames) => string) | undefined;
  /** An earlier event that `text` tells of, at its `leader` or else its `node`, and at its `queue` or its `target`. */
  readonly covers?: ChainEvent['kind'] | 'target_deletion' | undefined;
}

/** The words of several kinds, each under its kind. */
export function indexByKind<Kind extends string>(
  words: Readonly<Record<Kind, Omit<CauseWords, 'kind'>>>,
): Readonly<Record<Kind, CauseWords>> {
  const entries = Object.entries<Omit<CauseWords, 'kind'>>(words);
  return Object.fromEntries(entries.map(([kind, each]) => [kind, { kind, ...each }])) as Record<
    Kind,
    CauseWords
  >;
}

/** The names of a sentence that names nothing. */
const NO_NAMES: CauseNames = {
  node: '',
  queue: '',
  leader: '',
  synchronised: [],
  holders: [],
  link: '',
  ackMode: '',
  source: '',
  home: '',
  other: '',
  client: '',
  offset: '',
  target: '',
  missingRoute: '',
  refusedBy: '',
  exchange: '',
  deletedExchange: '',
  reply: '',
  words: AMQP_091_WORDS,
  consumerWords: AMQP_091_WORDS,
};

/** A row of a table: a cause in words, and the test whether the row holds. */
export interface CauseRow<Case> extends Omit<CauseWords, 'rule'> {
  readonly when: (message: Case) => boolean;
  /** The moment of the decision. Absent: the moment of the case. */
  readonly at?: (message: Case) => CitingMoment;
  readonly rule?: string | undefined | ((message: Case) => string);
}

/** A moment, with the rule that its record cites, if there is any. */
export type CitingMoment = DecisionMoment & {
  readonly rule?: string | null;
  readonly record?: number;
  /** The cause that this record names itself. Any other `because` is inferred. */
  readonly recordedBecause?: number;
  /** A record of a client that led to `because`, which the broker could not know. */
  readonly provokedBy?: number;
};

/** A case, with everything that `lookUpCause` needs besides the table. */
export interface CaseOf<Case> {
  readonly outcome: MessageOutcome;
  readonly message: Case;
  readonly history: History;
  /** Names for the sentence. Missing names are empty. */
  readonly names: Partial<CauseNames>;
  readonly moment: CitingMoment;
  /** The cause if no row holds. */
  readonly otherwise: CauseWords;
}

/** The cause that follows from the first row of the table that holds. */
export function lookUpCause<Case>(table: readonly CauseRow<Case>[], about: CaseOf<Case>): Cause {
  const { outcome, message, history, names, moment, otherwise } = about;
  const row = table.find(({ when }) => when(message));
  if (row === undefined) return createCause(history, outcome, otherwise, names, moment);
  const { rule, at } = row;
  const variant = table.filter(({ kind }) => kind === row.kind).findIndex(({ text }) => text === row.text);
  const words = { ...row, variant, rule: typeof rule === 'function' ? rule(message) : rule };
  return createCause(
    history,
    outcome,
    words,
    names,
    at === undefined
      ? moment
      : { record: moment.record ?? 0, recordedBecause: moment.recordedBecause ?? 0, ...at(message) },
  );
}

/** A cause. Its rule is that of the words, or else the one that the record of the moment cites. */
export function createCause(
  history: History,
  outcome: MessageOutcome,
  { kind, variant, identity, chain, hazard, rule, after, text, rest, covers }: CauseWords,
  about: Partial<CauseNames>,
  { timeUs, because, rule: cited, record = 0, recordedBecause, provokedBy = 0 }: CitingMoment,
): Cause {
  const names = { ...NO_NAMES, ...about };
  const phrases = {
    ...names,
    queue: nameQueue(names.queue, history.queue(names.queue).type),
    source: nameQueue(names.source),
    link: nameLink(names.link),
    consumerWords: findConsumerWords(history, names.queue),
  };
  const outage = after && { node: names.node, how: after };
  const describe = (isOutageKnown: boolean): string => {
    if (outage === undefined) return text(phrases);
    if (isOutageKnown) return (rest ?? text)(phrases);
    return rest === undefined ? `${describeOutage(outage)}. ${text(phrases)}` : text(phrases);
  };
  // The outage names its node, whatever the kind.
  const keyNames = [...identity, ...(outage ? (['node'] as const) : [])];
  const join = (values: CauseNames): string =>
    [kind + (variant || '') + names.words.name, ...keyNames.map((name) => values[name])].join(' ');
  const causes = findRecords(history, because);
  const step =
    history.behind(because, 'step') ?? history.behind(provokedBy, 'step') ?? findStep(causes, history);
  const shortage = history.behind(because, 'shortage');
  return {
    kind,
    ...(chain && { chain }),
    outcome,
    hazard,
    rule: rule ?? cited ?? '',
    timeUs,
    source: { type: 'row', outage, event: covers && toEvent(covers, names), describe },
    sentence: describe(false),
    key: join(names),
    ofAnyQueue: join({ ...names, queue: '' }),
    words: names.words,
    actor: names.node,
    record: history.records.get(record),
    causes,
    ...(record !== 0 && { recordedCauses: findRecords(history, recordedBecause) }),
    decision: { timeUs, node: names.node, record, because },
    fault: step && { line: step.line, timeUs: step.timeUs, ...(!step.isDrawn && { label: step.label }) },
    ...(shortage && { shortage }),
  };
}

function toEvent(kind: NonNullable<CauseWords['covers']>, names: CauseNames): ChainEvent {
  if (kind === 'target_deletion') return { kind: 'deletion', queue: names.target };
  return { kind, node: (kind === 'promotion' && names.leader) || names.node, queue: names.queue };
}
