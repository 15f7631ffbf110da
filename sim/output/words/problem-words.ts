/** The sentences of each kind of problem: what happened, how a step changes it, and its label in a table. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { ProblemKind } from '../../analysis/result/problem-order.ts';
import {
  dependsOnTraffic,
  isBadEnding,
  isDuration,
  LATE_SECONDS_MIN,
  measureProblem,
  type ProblemChange,
  type ProblemSize,
  type RunProblem,
} from '../../analysis/result/problems.ts';
import {
  capitalise,
  chooseVerb,
  formatInSeconds,
  formatNounWithNames,
  formatNumber,
  listFew,
  quoteFew,
  formatMoment,
} from '../../text/phrases.ts';
import { AMQP_091_WORDS, type Vocabulary } from './vocabulary.ts';

/** The parts from which the sentences below are written. */
interface ProblemParts {
  /** `"shop"`, `"shop" and "web"`, `5 services` or `queue "orders"`. */
  readonly who: string;
  /** `for "billing"`, `from each of "shop" and "web"` or `in queue "orders"`. */
  readonly whose: string;
  /** `856`, `856 of 1,617`, `12 to 40`, `111 s` or `111 s → 26 s`. */
  readonly size: string;
  /** Chooses the form that agrees with `size`. */
  readonly counted: (one: string, many: string) => string;
  /** Chooses the form that agrees with `who`. */
  readonly does: (one: string, many: string) => string;
  readonly words: Vocabulary;
}

type ProblemSentence = (parts: ProblemParts) => string;

interface ProblemSentences {
  readonly happened: ProblemSentence;
  readonly changes: ProblemSentence;
  readonly label: ProblemSentence;
}

const countMessages: ProblemSentence = ({ size, counted }) => `${size} ${counted('message', 'messages')}`;
const messagesWere: ProblemSentence = (p) => `${countMessages(p)} ${p.whose} ${p.counted('was', 'were')}`;
const messagesAre: ProblemSentence = (p) => `${countMessages(p)} ${p.whose} ${p.counted('is', 'are')}`;

/** Builds the sentences for a kind of message that one adjective describes, such as `dropped`. */
function createSentences(
  happened: ProblemSentence,
  describe: (words: Vocabulary) => string,
): ProblemSentences {
  return {
    happened,
    changes: (p) => `${p.who} ${p.does('has', 'have')} ${p.size} ${describe(p.words)} messages`,
    label: (p) => `${describe(p.words)} messages of ${p.who}`,
  };
}

const SENTENCES: Readonly<Record<Exclude<ProblemKind, keyof typeof ENDINGS>, ProblemSentences>> = {
  lost: {
    happened: (p) => `${messagesWere(p)} lost`,
    changes: (p) => `${p.who} ${p.does('loses', 'lose')} ${p.size} messages`,
    label: (p) => `lost messages of ${p.who}`,
  },
  dropped: createSentences(
    (p) => `${messagesWere(p)} dropped`,
    () => 'dropped',
  ),
  stuck: createSentences(
    (p) => `${messagesAre(p)} stuck`,
    () => 'stuck',
  ),
  circling: createSentences(
    (p) => `${messagesAre(p)} still being retried`,
    () => 'endlessly retried',
  ),
  parked: createSentences(
    (p) => `${messagesWere(p)} parked`,
    () => 'parked',
  ),
  diverted: createSentences(
    (p) => `${messagesWere(p)} diverted to another consumer`,
    () => 'diverted',
  ),
  unconfirmed: createSentences(
    (p) => `${messagesWere(p)} never ${p.words.confirmed}`,
    (words) => words.unconfirmed,
  ),
  nacked: createSentences(
    (p) => `${messagesWere(p)} ${p.words.nacked}`,
    (words) => words.nacked,
  ),
  returned: createSentences(
    (p) => `${messagesWere(p)} returned`,
    () => 'returned',
  ),
  blocked: createSentences(
    (p) => `${messagesWere(p)} blocked`,
    () => 'blocked',
  ),
  'never sent': createSentences(
    (p) => `${messagesWere(p)} never sent`,
    () => 'unsent',
  ),
  duplicates: {
    happened: (p) => `${messagesWere(p)} processed more than once`,
    changes: (p) => `${p.who} ${p.does('has', 'have')} ${p.size} duplicates`,
    label: (p) => `duplicates of ${p.who}`,
  },
  'timed out': {
    happened: (p) => `${p.size} ${p.counted('call', 'calls')} ${p.whose} timed out`,
    changes: (p) => `${p.who} ${p.does('has', 'have')} ${p.size} calls that time out`,
    label: (p) => `timed-out calls of ${p.who}`,
  },
  'failed calls': {
    happened: (p) => `${p.size} ${p.counted('call', 'calls')} ${p.whose} failed`,
    changes: (p) => `${p.who} ${p.does('has', 'have')} ${p.size} failed calls`,
    label: (p) => `failed calls of ${p.who}`,
  },
  confirm_timeouts: {
    happened: (p) =>
      `${p.size} ${p.counted('publish', 'publishes')} ${p.whose} outlasted the confirm timeout, which the application sees as a failure`,
    changes: (p) => `${p.who} ${p.does('has', 'have')} ${p.size} confirm timeouts`,
    label: (p) => `confirm timeouts of ${p.who}`,
  },
  wait: {
    happened: (p) => `${p.who} waited ${p.size}`,
    changes: (p) => `${p.who} ${p.does('waits', 'wait')} ${p.size}`,
    label: (p) => `longest wait of ${p.who}`,
  },
  late: {
    happened: (p) => `${p.who} ran up to ${p.size} late`,
    changes: (p) => `${p.who} ${p.does('runs', 'run')} ${p.size} late`,
    label: (p) => `lateness of ${p.who}`,
  },
  not_recovered: {
    happened: (p) => `${p.size} ${p.counted('client', 'clients')} of ${p.who} did not recover`,
    changes: (p) => `${p.who} ${p.does('has', 'have')} ${p.size} clients that do not recover`,
    label: (p) => `unrecovered clients of ${p.who}`,
  },
  unroutable: {
    happened: (p) => `${countMessages(p)} ${p.counted('was', 'were')} unroutable`,
    changes: (p) => `${p.size} messages are unroutable`,
    label: () => 'unroutable messages',
  },
  interrupted: {
    happened: (p) => `${p.size} ${p.counted('handler was', 'handlers were')} interrupted`,
    changes: (p) => `${p.size} handlers are interrupted`,
    label: () => 'interrupted handlers',
  },
  redelivered: {
    happened: (p) => `There ${p.counted('was', 'were')} ${p.size} ${p.counted('redelivery', 'redeliveries')}`,
    changes: (p) => `${p.size} deliveries are redeliveries`,
    label: () => 'redeliveries',
  },
  incomplete: {
    happened: () => 'A limit ended the run',
    changes: () => 'a limit ends the run',
    label: () => 'incomplete run',
  },
  queued_twice: {
    happened: (p) => `${countMessages(p)} ${p.counted('is', 'are')} queued more than once`,
    changes: (p) => `${p.size} messages are queued more than once`,
    label: () => 'messages queued more than once',
  },
  shortage: {
    happened: () => 'A node ran short of memory or disk space',
    changes: () => 'a node runs short of memory or disk space',
    label: () => 'shortage of memory or disk space',
  },
};

const PLANNED_DOWNTIME: ProblemSentences = {
  happened: (p) => `${p.who} had ${p.size} of planned downtime`,
  changes: (p) => `${p.who} ${p.does('has', 'have')} ${p.size} of planned downtime`,
  label: (p) => `planned downtime of ${p.who}`,
};

interface EndingSentences {
  /** `subjects` are the queues or nodes. */
  readonly happened: (subjects: readonly string[]) => string;
  readonly gain: string;
  readonly cost: string;
  readonly name: string;
}

const ENDINGS = {
  cluster_down: {
    happened: () => 'The cluster was down at the end',
    gain: 'the cluster no longer ends down',
    cost: 'the cluster ends down',
    name: 'the cluster that is down',
  },
  queue_down: {
    happened: (queues) =>
      `${capitalise(formatNounWithNames('queue', queues))} ${chooseVerb(queues, 'was', 'were')} unavailable at the end`,
    gain: 'no queue ends unavailable',
    cost: 'a queue ends unavailable',
    name: 'the unavailable queue',
  },
  partitioned: {
    happened: () => 'The cluster was still partitioned at the end',
    gain: 'the cluster heals',
    cost: 'the cluster ends partitioned',
    name: 'the partition that remains',
  },
  node_down: {
    happened: (nodes) => `${listFew(nodes, 'nodes')} ${chooseVerb(nodes, 'was', 'were')} down at the end`,
    gain: 'no node ends down',
    cost: 'a node ends down',
    name: 'the node that stays down',
  },
} as const satisfies Record<string, EndingSentences>;

type ProblemName = Pick<ProblemChange, 'kind' | 'service' | 'queue' | 'is_output' | 'planned'>;

/** Returns a key that is equal for problems that can share a sentence. */
export function identifyWording({ kind, queue, is_output: isOutput, planned }: ProblemName): string {
  return [kind, queue === undefined, isOutput, planned].join();
}

function findEnding({ kind }: ProblemName): EndingSentences | undefined {
  return isBadEnding(kind) ? ENDINGS[kind as keyof typeof ENDINGS] : undefined;
}

function findSentences({ kind, planned }: ProblemName): ProblemSentences {
  return planned ? PLANNED_DOWNTIME : SENTENCES[kind as keyof typeof SENTENCES];
}

function collectParts(alike: readonly ProblemName[], size: string, words: Vocabulary): ProblemParts {
  const { queue, is_output: isOutput } = alike[0]!;
  const names = alike.map((each) => each.queue ?? each.service);
  const ofServices = names.includes('') ? 'the cluster' : quoteFew(names, 'services');
  const who = queue === undefined ? ofServices : formatNounWithNames('queue', names);
  const ofService = isOutput ? 'from' : 'for';
  return {
    who,
    whose: `${queue === undefined ? ofService : 'in'} ${names.length > 1 ? 'each of ' : ''}${who}`,
    size,
    counted: (one, many) => (size === '1' ? one : many),
    does: (one, many) => chooseVerb(names, one, many),
    words,
  };
}

export interface ProblemFormat {
  readonly words?: Vocabulary;
  /** `light`: the run has less traffic than the user's, so counts become shares. `ratio` adds the total to a count. */
  readonly counts?: 'plain' | 'ratio' | 'light';
  readonly namesHeirs?: boolean;
}

/** One size, or the range of several. */
export function formatProblemSizes(
  kind: ProblemKind,
  sizes: readonly ProblemSize[],
  { counts = 'plain' }: ProblemFormat = {},
): string {
  if (isBadEnding(kind)) return sizes[0]!.size === 0 ? 'no' : 'yes';
  const format = ({ size, of, end }: ProblemSize): string => {
    if (end === 'never') return 'ongoing';
    if (kind === 'late' && size === 0) return `under ${LATE_SECONDS_MIN} s`;
    if (isDuration(kind)) return `${end === 'cut_short' ? 'at least ' : ''}${formatInSeconds(size)}`;
    if (counts === 'light' && dependsOnTraffic(kind) && size > 0)
      return of === undefined ? 'some' : `${formatNumber(Number(((100 * size) / of).toPrecision(2)))} %`;
    const hasTotal = counts === 'ratio' && of !== undefined && sizes.length === 1;
    return hasTotal ? `${formatNumber(size)} of ${formatNumber(of)}` : formatNumber(size);
  };
  const sorted = sizes.toSorted((a, b) => Math.sign(measureProblem(a) - measureProblem(b)) || 0);
  const [least, most] = [format(sorted[0]!), format(sorted.at(-1)!)];
  const isBare =
    isDuration(kind) && sorted.every(({ size, end }) => (size > 0 || kind === 'wait') && end === undefined);
  if (least === most || (kind === 'late' && isBare)) return most;
  if (isDuration(kind) && sorted.every(({ end }) => end === 'cut_short'))
    return `${least.slice(0, -' s'.length)} to ${formatInSeconds(sorted.at(-1)!.size)}`;
  return `${isBare ? least.slice(0, -' s'.length) : least} to ${most}`;
}

/** The problems that each sentence of `stateProblems` is about. */
export function groupBySentence(problems: readonly RunProblem[]): readonly (readonly RunProblem[])[] {
  return [
    ...groupBy(
      problems,
      (each) => `${identifyWording(each)} ${each.end === 'never'} ${each.is_unrecovered} ${each.is_further}`,
    ).values(),
  ];
}

/** A sentence without its full stop for each kind of problem. Services that suffer alike share it. */
export function stateProblems(
  problems: readonly RunProblem[],
  format: ProblemFormat = {},
): readonly string[] {
  return groupBySentence(problems).map((alike) => {
    const first = alike[0]!;
    const ending = findEnding(first);
    if (ending !== undefined) return ending.happened(first.subjects ?? []);
    const size = formatProblemSizes(first.kind, alike, format);
    const isShare = format.counts === 'light' && dependsOnTraffic(first.kind);
    const parts = collectParts(alike, isShare ? `${size} of the` : size, format.words ?? AMQP_091_WORDS);
    const sentence =
      first.end === 'never' ? stateEndlessWait(first, parts) : findSentences(first).happened(parts);
    const since = first.is_further ? `, from ${formatMoment(first.parts![0]!.from)}` : '';
    return capitalise(sentence + since + (format.namesHeirs ? describeHeirs(alike) : ''));
  });
}

/**
 * Only says "did not recover" if a client did not. A service also waits to the end if its source is down, or if a limit
 * stops the run.
 */
function stateEndlessWait(
  { is_unrecovered: isUnrecovered }: RunProblem,
  { who, does }: ProblemParts,
): string {
  return isUnrecovered ? `${who} did not recover` : `${who} ${does('was', 'were')} still waiting at the end`;
}

/** Names the services that waited for these. Other heirs are left out, because the lanes already show them. */
function describeHeirs(alike: readonly RunProblem[]): string {
  const own = new Set(alike.map(({ service }) => service));
  const heirs = [...new Set(alike.flatMap(({ heirs: names = [] }) => names))].filter(
    (name) => !own.has(name),
  );
  if (heirs.length === 0 || alike[0]!.kind !== 'wait') return '';
  return `, and ${quoteFew(heirs, 'other services')} waited for ${alike.length > 1 ? 'their' : 'its'} messages`;
}

/** Words one gain or cost. The changes in `alike` have the same wording, and all shrink or all grow. */
export function describeProblemChange(alike: readonly ProblemChange[], format: ProblemFormat = {}): string {
  const first = alike[0]!;
  const ending = findEnding(first);
  if (ending !== undefined) return first.after.size === 0 ? ending.gain : ending.cost;
  const [before, after] = (['before', 'after'] as const).map((side) =>
    formatProblemSizes(
      first.kind,
      alike.map((each) => each[side]),
      format,
    ),
  );
  const parts = collectParts(alike, `${before} → ${after}`, format.words ?? AMQP_091_WORDS);
  if (first.after.end === 'never') return `${parts.who} no longer ${parts.does('recovers', 'recover')}`;
  if (first.before.end !== 'never') return findSentences(first).changes(parts);
  if (alike.every((each) => each.after.size === 0))
    return `${parts.who} no longer ${parts.does('stalls', 'stall')}`;
  return `${parts.who} now ${parts.does('recovers', 'recover')}, after ${after}`;
}

/** The name of a row in a table. */
export function labelProblems(
  alike: readonly ProblemName[],
  { words = AMQP_091_WORDS }: ProblemFormat = {},
): string {
  return findEnding(alike[0]!)?.cost ?? findSentences(alike[0]!).label(collectParts(alike, '', words));
}

/** A noun phrase: `the longest wait of "bi"`. */
export function nameProblems(alike: readonly ProblemName[], format: ProblemFormat = {}): string {
  return findEnding(alike[0]!)?.name ?? `the ${labelProblems(alike, format)}`;
}
