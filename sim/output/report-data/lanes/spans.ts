/**
 * Turns states into the spans of a lane. In a lane with too many, those shorter than a pixel are merged or left out.
 */
import { LANE_SPANS_MAX, type ReportSpan } from '../format/run-report.ts';
import { deriveSpans, type Span } from '../../../analysis/facts/cluster/spans.ts';

/** Width of a lane in pixels. The time of a pixel is doubled until the lane is short enough. */
const PIXELS = 1_000;
/** A run with more cut links than this shows the first ones. */
export const CUTS_MAX = 1_000;

/**
 * The spans in which `read` gives equal fields, without those in which it gives null. Those that last end at `endUs`.
 */
export function selectSpans<State extends Span, const Fields extends object>(
  states: readonly State[],
  endUs: number,
  read: (state: State) => Fields | null,
): (ReportSpan & Fields)[] {
  return deriveSpans({ states }, ({ states: [state] }) => {
    const fields = state && read(state);
    return fields ? { fields } : null;
  })
    .filter(({ fromUs }) => fromUs <= endUs)
    .map(({ fromUs, untilUs, fields }) => ({ fromUs, toUs: Math.min(untilUs, endUs), ...fields }));
}

/** Shortens a lane whose spans follow each other without a gap. A short span becomes part of the previous span. */
export function boundStates<S extends ReportSpan>(spans: readonly S[], endUs: number): S[] {
  return boundLane(spans, endUs, (kept, span) => {
    const last = kept.at(-1);
    if (last !== undefined) kept[kept.length - 1] = { ...last, toUs: span.toUs };
    else kept.push(span);
  });
}

/** Shortens a lane whose spans may overlap. Short spans are left out. */
export function boundSpans<S extends ReportSpan>(spans: readonly S[], endUs: number): S[] {
  return boundLane(spans, endUs, () => {});
}

function boundLane<S extends ReportSpan>(
  spans: readonly S[],
  endUs: number,
  short: (kept: S[], span: S) => void,
): S[] {
  let kept = [...spans];
  for (
    let pixelUs = Math.ceil(endUs / PIXELS);
    kept.length > LANE_SPANS_MAX && pixelUs <= 2 * endUs;
    pixelUs *= 2
  ) {
    const next: S[] = [];
    for (const span of kept) {
      if (span.toUs - span.fromUs < pixelUs) short(next, span);
      else next.push(span);
    }
    kept = next;
  }
  return kept;
}
