/** Durations as Prometheus writes them, such as `1h30m`. */

const UNITS_S = { ms: 0.001, s: 1, m: 60, h: 3_600, d: 86_400, w: 604_800, y: 31_536_000 } as const;

export function isDuration(text: string): boolean {
  return /^(?:0|(?=\d)(?:\d+y)?(?:\d+w)?(?:\d+d)?(?:\d+h)?(?:\d+m)?(?:\d+s)?(?:\d+ms)?)$/.test(text);
}

/** A number without a unit counts seconds. No duration is 0. */
export function parseSeconds(duration: string | null): number {
  if (/^[\d.]+$/.test(duration ?? '')) return Number(duration);
  const parts = [...(duration ?? '').matchAll(/(\d+)(ms|[smhdwy])/g)];
  return parts.reduce(
    (sum, [, count, unit]) => sum + Number(count) * UNITS_S[unit as keyof typeof UNITS_S],
    0,
  );
}
