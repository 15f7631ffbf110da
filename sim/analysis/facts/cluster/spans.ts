/** Helpers for spans, which are periods with a beginning and an end. */

export interface Span {
  readonly fromUs: number;
  /** The end of the period; `Infinity` while the period lasts. */
  untilUs: number;
}

/** Maximum number of spans in a list. Beyond it, the oldest are forgotten. */
const SPANS_MAX = 10_000;

/** Spans in order of their beginning. They may overlap. */
export class Spans<S extends Span> {
  protected readonly kept: S[] = [];

  constructor(private readonly most = SPANS_MAX) {}

  get all(): readonly S[] {
    return this.kept;
  }

  get latest(): S | undefined {
    return this.kept.at(-1);
  }

  begin(span: S): S {
    // Half of the spans are forgotten at a time, because moving all others for each new span would be slow.
    if (this.kept.length >= this.most) this.forget(this.most / 2);
    this.kept.push(span);
    return span;
  }

  protected forget(count: number): void {
    this.kept.splice(0, count);
  }

  remove(span: S): void {
    this.kept.splice(this.kept.indexOf(span), 1);
  }

  /** The spans that last now. */
  lasting(): readonly S[] {
    return this.kept.filter(({ untilUs }) => untilUs === Infinity);
  }

  /** The spans that last at this time. A span without length lasts at no time. */
  at(timeUs: number): readonly S[] {
    return this.kept.filter(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs);
  }

  /** The spans that share some time with this period. */
  between(fromUs: number, untilUs: number): readonly S[] {
    return this.kept.filter((span) => span.fromUs < untilUs && span.untilUs > fromUs);
  }
}

/** Spans of something that has one state at a time. */
export class StateSpans<S extends Span & { readonly state: unknown }> extends Spans<S> {
  /** Begins a state, and ends the last one. The same state goes on. A state that lasted for no time is forgotten. */
  enter(span: S): void {
    if (this.latest?.untilUs === Infinity && this.latest.state === span.state) return;
    this.leave(span.fromUs);
    this.begin(span);
  }

  /** Ends the last state. No other one follows yet. */
  leave(timeUs: number): void {
    const { latest } = this;
    if (latest === undefined || latest.untilUs !== Infinity) return;
    if (latest.fromUs === timeUs) this.remove(latest);
    else latest.untilUs = timeUs;
  }
}

/** The time that two spans share; negative if there is a gap between them. */
export function measureOverlapUs(
  { fromUs, untilUs }: Readonly<Span>,
  other: { readonly fromUs: number; readonly untilUs: number },
): number {
  return Math.min(untilUs, other.untilUs) - Math.max(fromUs, other.fromUs);
}

/** Adds a span, as part of the last one if it follows within `bridgeUs`. */
export function extendSpans(spans: Span[], span: Span, bridgeUs = 0): void {
  const last = spans.at(-1);
  if (last === undefined || span.fromUs < last.fromUs || span.fromUs - last.untilUs > bridgeUs)
    spans.push(span);
  else last.untilUs = Math.max(last.untilUs, span.untilUs);
}

/** Returns a function that gives the spans that last at a time. It must be called with rising times. */
function sweepSpans<S extends Span>(spans: readonly S[]): (timeUs: number) => readonly S[] {
  const coming = spans.toSorted((a, b) => a.fromUs - b.fromUs);
  let next = 0;
  let lasting: S[] = [];
  return (timeUs) => {
    const first = next;
    while (next < coming.length && coming[next]!.fromUs <= timeUs) next += 1;
    lasting = lasting.concat(coming.slice(first, next)).filter(({ untilUs }) => untilUs > timeUs);
    return lasting;
  };
}

/**
 * The spans of a state that only changes where one of the `sources` begins or ends. `read` gets the spans that are in
 * progress, and returns null for a time without a state. Equal neighbours are joined.
 */
export function deriveSpans<Sources extends Record<string, readonly Span[]>, State extends object>(
  sources: Sources,
  read: (lasting: { readonly [Key in keyof Sources]: readonly Sources[Key][number][] }) => State | null,
): (Span & State)[] {
  const edges = new Set<number>();
  for (const spans of Object.values(sources))
    for (const { fromUs, untilUs } of spans) edges.add(fromUs).add(untilUs);
  edges.delete(Infinity);
  const times = [...edges].toSorted((a, b) => a - b);
  const sweeps = Object.entries(sources).map(([key, spans]) => [key, sweepSpans(spans)] as const);
  const derived: (Span & State)[] = [];
  const lasting: Record<string, readonly Span[]> = {};
  let before = '';
  for (const [nth, fromUs] of times.entries()) {
    for (const [key, sweep] of sweeps) lasting[key] = sweep(fromUs);
    const state = read(lasting as Sources);
    const untilUs = times[nth + 1] ?? Infinity;
    const text = JSON.stringify(state);
    if (state !== null && text === before) derived.at(-1)!.untilUs = untilUs;
    else if (state !== null) derived.push({ fromUs, untilUs, ...state });
    before = text;
  }
  return derived;
}

/** The first of the spans that lasts at this time. */
export function findSpanAt<S extends Span>(spans: readonly S[], timeUs: number): S | undefined {
  return spans.find(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs);
}
