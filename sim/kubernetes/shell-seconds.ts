/** Durations as `sleep` and `kubectl --timeout` read them: `90`, `1.5m`, `1h30m`. */

const units: Readonly<Record<string, number>> = { '': 1, ms: 0.001, s: 1, m: 60, h: 3_600, d: 86_400 };

/** Returns 0 for a text without a duration. */
export function parseShellSeconds(text: string): number {
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(ms|[smhd]|)/g)];
  return parts.reduce((sum, [, number = '0', unit = '']) => sum + Number(number) * units[unit]!, 0);
}
