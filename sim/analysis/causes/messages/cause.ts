/**
 * What all causes share. A cause is the first matching row of a table (`lost-*.ts`, `causes-repeated.ts`,
 * `causes-reordered.ts`), which gives its kind, hazard and rule. Rows look at the last record about a message
 * and at the chain of records behind it (`because`), never at the scenario or at the time since a record. If no row
 * matches, the hazard is `unexplained`: such messages are counted and reported, never hidden.
 */
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { DecisionMoment } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import { findRecords, findStep } from '../evidence/trace.ts';
import type { ChainEvent } from '../evidence/chain-event.ts';
import type { PlaceInChain, Reason } from '../evidence/explanation.ts';
import type { MessageOutcome } from '../../result/result.ts';
import type { CitedHazard } from '../../../catalog/rules/hazard-id.ts';
import type { NodeOutage } from '../../result/outage.ts';
import type { Dialect } from '../../result/dialects.ts';
import type { FateCauseKind, CauseVariant } from '../evidence/cause-kinds.ts';
import type { CauseNames } from '../evidence/cause-names.ts';
import { findConsumerDialect } from '../evidence/client-dialects.ts';

/** The hazard of messages whose outcome no row explains. */
export const UNEXPLAINED = 'unexplained';

/**
 * The reason for the outcome of messages. `timeUs` is when that was decided, or the end of the run if they still wait.
 */
export interface Cause extends Reason {
  readonly outcome: MessageOutcome;
  readonly decision: CauseDecision;
  /** Selects the terms of the publisher's protocol. */
  readonly dialect: Dialect;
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
  /** The numbers of the record of the decision, and of its cause; `NO_RECORD` if there is none. */
  readonly record: RecordNumber;
  readonly because: RecordNumber;
}

/** All that is known of a kind of cause. */
export interface CauseTraits {
  readonly kind: FateCauseKind;
  /**
   * The names that tell two causes of this kind apart. Causes that agree in them are counted as one and get the
   * sentence of the first, which therefore must use no other name.
   */
  readonly identity: readonly Exclude<keyof CauseNames, 'queueType' | 'dialect' | 'consumerDialect'>[];
  /** Keeps apart the rows of one kind that say different things. */
  readonly variant?: CauseVariant | undefined;
  /** The general row of which this one is a special case. That keeps such rows apart too. */
  readonly narrows?: FateCauseKind | CauseVariant;
  readonly chain?: PlaceInChain | undefined;
  readonly hazard: CitedHazard;
  /** The ID of the catalog's rule to cite. If absent, the record behind the cause cites the rule. */
  readonly rule?: string | undefined;
  /** The outage of `node` that is stated before the sentence. */
  readonly after?: NodeOutage['how'] | undefined;
  /**
   * An earlier event that its sentence mentions, at its `leader` or else its `node`, and at its `queue` or its
   * `target`.
   */
  readonly covers?: ChainEvent['kind'] | 'target_deletion' | undefined;
}

/** The traits of several kinds, each under its kind. */
export function indexByKind<Kind extends FateCauseKind>(
  traits: Readonly<Record<Kind, Omit<CauseTraits, 'kind'>>>,
): Readonly<Record<Kind, CauseTraits>> {
  const entries = Object.entries<Omit<CauseTraits, 'kind'>>(traits);
  return Object.fromEntries(entries.map(([kind, each]) => [kind, { kind, ...each }])) as Record<
    Kind,
    CauseTraits
  >;
}

export const NO_NAMES: CauseNames = {
  node: '',
  queue: '',
  queueType: 'classic',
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
  missingRoute: null,
  refusedBy: '',
  exchange: '',
  deletedExchange: '',
  reply: null,
  dialect: '',
  consumerDialect: '',
};

/** A row of a table: the traits of a cause, and the test whether the row holds. */
export interface CauseRow<Case> extends Omit<CauseTraits, 'rule'> {
  readonly when: (message: Case) => boolean;
  /** The moment of the decision. Absent: the moment of the case. */
  readonly at?: (message: Case) => CitingMoment;
  readonly rule?: string | undefined | ((message: Case) => string);
}

/** A moment, with the rule that its record cites, if there is any. */
export type CitingMoment = DecisionMoment & {
  readonly rule?: string | null;
  readonly record?: RecordNumber;
  /** The cause that this record names itself. Any other `because` is inferred. */
  readonly recordedBecause?: RecordNumber;
  /** A record of a client that led to `because`, which the broker could not know. */
  readonly provokedBy?: RecordNumber;
};

/** A case, with everything that `lookUpCause` needs besides the table. */
export interface CaseOf<Case> {
  readonly outcome: MessageOutcome;
  readonly message: Case;
  readonly history: History;
  /** Missing names are empty. */
  readonly names: Partial<CauseNames>;
  readonly moment: CitingMoment;
  /** The cause if no row holds. */
  readonly otherwise: CauseTraits;
}

/** The cause that follows from the first row of the table that holds. */
export function lookUpCause<Case>(table: readonly CauseRow<Case>[], about: CaseOf<Case>): Cause {
  const { outcome, message, history, names, moment, otherwise } = about;
  const row = table.find(({ when }) => when(message));
  if (row === undefined) return createCause(history, outcome, otherwise, names, moment);
  const { rule, at } = row;
  const traits = { ...row, rule: typeof rule === 'function' ? rule(message) : rule };
  return createCause(
    history,
    outcome,
    traits,
    names,
    at === undefined
      ? moment
      : {
          record: moment.record ?? NO_RECORD,
          recordedBecause: moment.recordedBecause ?? NO_RECORD,
          ...at(message),
        },
  );
}

/** Creates a cause. It cites the rule in its traits, or else the rule that the record of the moment cites. */
export function createCause(
  history: History,
  outcome: MessageOutcome,
  { kind, variant, narrows, identity, chain, hazard, rule, after, covers }: CauseTraits,
  about: Partial<CauseNames>,
  { timeUs, because, rule: cited, record = NO_RECORD, recordedBecause, provokedBy = NO_RECORD }: CitingMoment,
): Cause {
  const { queue = '' } = about;
  const names = {
    ...NO_NAMES,
    ...about,
    queueType: history.queue(queue).type,
    consumerDialect: findConsumerDialect(history, queue),
  };
  const outage = after && { node: names.node, how: after };
  const row = variant ?? kind;
  // The outage names its node, whatever the kind.
  const keyNames = [...identity, ...(outage ? (['node'] as const) : [])];
  const join = (values: CauseNames): string =>
    [row, narrows, names.dialect, ...keyNames.map((name) => JSON.stringify(values[name]))].join(' ');
  const key = join(names);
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
    source: { type: 'row', row, names, key, outage, event: covers && toEvent(covers, names) },
    key,
    ofAnyQueue: join({ ...names, queue: '' }),
    dialect: names.dialect,
    actor: names.node,
    record: history.records.get(record),
    causes,
    ...(record !== NO_RECORD && { recordedCauses: findRecords(history, recordedBecause) }),
    decision: { timeUs, node: names.node, record, because },
    fault: step && { line: step.line, timeUs: step.timeUs, ...(!step.isDrawn && { label: step.label }) },
    ...(shortage && { shortage }),
  };
}

function toEvent(kind: NonNullable<CauseTraits['covers']>, names: CauseNames): ChainEvent {
  if (kind === 'target_deletion') return { kind: 'deletion', queue: names.target };
  return { kind, node: (kind === 'promotion' && names.leader) || names.node, queue: names.queue };
}
