/**
 * Collects the events of a run and picks at most fifteen lines for its timeline. Simultaneous events of one kind share
 * a line, and a recurring line is shown once, with a count. Events that explain a loss take precedence.
 */
import type { History } from '../../../analysis/facts/cluster/history.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Heard } from '../../../kernel/heard-record.ts';
import type { Journal, RecordType } from '../../../kernel/journal.ts';
import { formatCounted, formatMoment } from '../../../text/phrases.ts';
import type { TimelineStep } from '../format/run-report.ts';
import { SHORT_WAIT_US } from '../../../analysis/facts/messages/accounts.ts';

/** A wait begins with the last confirm or delivery, which may come this long before the step that holds up the next. */
const JUST_BEFORE_US = SHORT_WAIT_US;
const TIMELINE_LINES_MAX = 15;
/** The most lines for a large cluster, where many things of one kind happen at once. */
const LARGE_TIMELINE_LINES_MAX = 10;
/** Number of names in a line from which a cluster counts as large. */
const MANY_NAMES = 6;
/** Events of one kind and subject within this time are one line. */
const TOGETHER_US = 3_000_000;
/** A timeline with more lines than this is condensed. */
const WHOLE_LINES_MAX = 10;
/** Condensed events share a line within this time, because nodes detect a partition one after another. */
const IN_SHORT_TOGETHER_US = 15_000_000;
const CANDIDATES_MAX = 5_000;
/**
 * Limits on the names in lines. All lines together have room for `NAMES_MAX` names. Beyond this, each line still has
 * room for `NAMES_OF_LINE_MIN`.
 */
const NAMES_MAX = 200_000;
const NAMES_OF_LINE_MIN = 100;
/** A line that recurs more often than this is shown once, with a count. */
const REPEATS_MAX = 2;
const FAULT_WEIGHT = -1;
const LATER_FAULT_WEIGHT = 1;
/** This many faults take precedence over everything except what happened to messages. */
const FAULTS_FIRST = 7;

/**
 * The priority of a line, lowest first: what happened to messages and the final state, then faults and commands, then
 * the cluster's reactions (promotions, pauses), then side effects.
 */
export type LinePriority = -2 | -1 | 0 | 1 | 2 | 3 | 4;

export interface KeyEvent {
  readonly kind: string;
  /** The subject of the event. Events with the same kind and subject make one line if they come together. */
  readonly about?: string | number;
  readonly weight: LinePriority;
  /** The line precedes all others of the same moment, which follow from it. */
  readonly first?: boolean;
  /** The line describes a wait. If that began just before a step or a disconnection, it is listed after it. */
  readonly isWait?: boolean;
  /** The name of the node, queue or client that took part. */
  readonly name: string;
  /** The end of the event, if the sentence mentions it; null if the event did not end. */
  readonly untilUs?: number | null;
  /** The duration for `name`, if the sentence mentions it. */
  readonly lastedUs?: number;
  /** Makes the sentence for all names of the line, without repeats. `lastedUs` is the longest duration among them. */
  readonly sentence: (
    names: readonly string[],
    fromUs: number,
    untilUs: number | null,
    lastedUs: number,
  ) => string;
  /** The condensed form, in which events with different subjects share a line. */
  readonly inShort?: {
    readonly about: string;
    readonly sentence: (names: readonly string[]) => string;
  };
}

type Worded = Pick<KeyEvent, 'name' | 'sentence'>;

interface EventCandidate {
  timeUs: number;
  untilUs: number | null;
  lastedUs: number;
  readonly names: Set<string>;
  readonly event: KeyEvent;
  /** True if the line condenses events with different subjects. */
  readonly isMixed?: boolean;
}

export interface WeighedLine extends TimelineStep {
  readonly first?: boolean;
  readonly weight: LinePriority;
}

export class TimelineBoard {
  /** The text that the journal has for this number. */
  readonly text: (name: number) => string;
  private readonly candidates: EventCandidate[] = [];
  private readonly latest = new Map<string, EventCandidate>();
  private namesJoined = 0;

  constructor(
    private readonly journal: Journal,
    private readonly history: History,
  ) {
    const text = (name: number): string => journal.text(name);
    this.text = text;
  }

  /**
   * Adds an event for each record of this type. `toEvent` may override the kind or weight, or return null to skip it.
   */
  on<Fields extends Heard>(
    type: RecordType<Fields>,
    kind: string,
    weight: LinePriority,
    toEvent: (record: Fields) => (Partial<KeyEvent> & Worded) | null,
  ): void {
    this.journal.on(type, (record) => {
      const event = toEvent(record);
      if (event !== null) this.add(record.timeUs, { kind, weight, ...event });
    });
  }

  /** Adds an event that began at `timeUs`. */
  add(timeUs: number, event: KeyEvent): void {
    // Cluster formation precedes the first phase and is not part of the timeline.
    if (this.history.phases.latest === undefined) return;
    const { kind, about = '', name, untilUs = timeUs, lastedUs = 0 } = event;
    const key = `${kind} ${about}`;
    const known = this.latest.get(key);
    const leadUs = event.isWait ? JUST_BEFORE_US : 0;
    if (
      known !== undefined &&
      Math.abs(timeUs - known.timeUs) <= TOGETHER_US &&
      !this.hasStepBetween(known.timeUs + leadUs, timeUs + leadUs)
    ) {
      this.join(known, name);
      known.timeUs = Math.min(known.timeUs, timeUs);
      known.lastedUs = Math.max(known.lastedUs, lastedUs);
      known.untilUs = known.untilUs === null || untilUs === null ? null : Math.max(known.untilUs, untilUs);
      return;
    }
    if (this.candidates.length >= CANDIDATES_MAX) return;
    const candidate = { timeUs, untilUs, lastedUs, names: new Set([name]), event };
    this.candidates.push(candidate);
    this.latest.set(key, candidate);
  }

  /** A shared line would date an event before the step that it may be due to. */
  private hasStepBetween(fromUs: number, untilUs: number): boolean {
    return fromUs < (this.history.steps.all.findLast(({ timeUs }) => timeUs <= untilUs)?.timeUs ?? -Infinity);
  }

  private join({ names }: EventCandidate, name: string): void {
    if (names.has(name) || (names.size >= NAMES_OF_LINE_MIN && this.namesJoined >= NAMES_MAX)) return;
    names.add(name);
    this.namesJoined += 1;
  }

  /** The most important lines, chosen from the events and from `more`, in order of time. */
  lines(more: readonly WeighedLine[]): TimelineStep[] {
    const starts = this.candidates
      .filter(({ event }) => event.kind === 'step' || event.kind === 'connection')
      .map(({ timeUs }) => timeUs);
    const shownAt = (timeUs: number, { isWait }: KeyEvent): number =>
      (isWait === true && starts.find((us) => us >= timeUs && us - timeUs <= JUST_BEFORE_US)) || timeUs;
    const candidates =
      this.candidates.length > WHOLE_LINES_MAX ? condenseEvents(this.candidates) : this.candidates;
    const own = candidates.map(({ timeUs, untilUs, lastedUs, names, event }) => ({
      timeUs: shownAt(timeUs, event),
      weight: event.weight,
      first: event.first === true,
      sentence: event.sentence([...names], timeUs, untilUs, lastedUs),
    }));
    // The sort is stable, so that a line about an event stays after the event.
    const all = [...mergeRepeats(own), ...more].toSorted(
      (a, b) => a.timeUs - b.timeUs || Number(b.first === true) - Number(a.first === true),
    );
    const isLarge = candidates.some(({ names }) => names.size >= MANY_NAMES);
    const linesMax = isLarge ? LARGE_TIMELINE_LINES_MAX : TIMELINE_LINES_MAX;
    const shown = new Set(sortByWeight(all).slice(0, linesMax));
    return all
      .filter((line) => shown.has(line))
      .map(({ timeUs, sentence, plainSentence, because }) => ({
        timeUs,
        sentence,
        ...(plainSentence !== undefined && { plainSentence }),
        ...(because && { because }),
      }));
  }
}

/** Merges events that have the same condensed form and occur within `IN_SHORT_TOGETHER_US`. */
function condenseEvents(candidates: readonly EventCandidate[]): readonly EventCandidate[] {
  const latest = new Map<string, EventCandidate>();
  const kept: EventCandidate[] = [];
  for (const candidate of candidates.toSorted((a, b) => a.timeUs - b.timeUs)) {
    const { event, timeUs, names } = candidate;
    const { inShort: short } = event;
    const key = short === undefined ? null : `${event.kind} ${short.about}`;
    const known = key === null ? undefined : latest.get(key);
    if (short !== undefined && known !== undefined && timeUs - known.timeUs <= IN_SHORT_TOGETHER_US) {
      const isMixed = known.isMixed === true || known.event.about !== event.about;
      const describe: KeyEvent['sentence'] = isMixed ? short.sentence : event.sentence;
      const last =
        timeUs - known.timeUs > TOGETHER_US ? ` (the last at ${formatMoment(timeUs / 1_000_000)})` : '';
      const together: EventCandidate = {
        ...known,
        names: new Set([...known.names, ...names]),
        event: { ...known.event, sentence: (...parts) => describe(...parts) + last },
        isMixed,
      };
      kept[kept.indexOf(known)] = together;
      latest.set(key!, together);
    } else {
      kept.push(candidate);
      if (key !== null) latest.set(key, candidate);
    }
  }
  return kept;
}

/** Sorts lines by weight. Only the first `FAULTS_FIRST` faults come before the reactions of the cluster. */
function sortByWeight(lines: readonly WeighedLine[]): readonly WeighedLine[] {
  const faults = lines.filter(({ weight }) => weight === FAULT_WEIGHT).slice(FAULTS_FIRST);
  const later = new Set(faults);
  const weighLine = (line: WeighedLine): number => (later.has(line) ? LATER_FAULT_WEIGHT : line.weight);
  return lines.toSorted((a, b) => weighLine(a) - weighLine(b));
}

function mergeRepeats(lines: readonly WeighedLine[]): WeighedLine[] {
  const bySentence = new Map<string, WeighedLine[]>();
  for (const line of lines) getOrInsert(bySentence, line.sentence, () => []).push(line);
  return lines.flatMap((line) => {
    const alike = bySentence.get(line.sentence)!;
    if (alike.length <= REPEATS_MAX) return [line];
    if (line !== alike[0]) return [];
    const lastUs = Math.max(...alike.map(({ timeUs }) => timeUs));
    const again = `${formatCounted(alike.length, 'time')}, last at ${formatMoment(lastUs / 1_000_000)}`;
    return [{ ...line, sentence: `${line.sentence} (${again})` }];
  });
}
