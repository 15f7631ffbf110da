/** The numbers that a scenario itself contains. Sentences may repeat them: a prefetch, a TTL, a heartbeat. */
import { perRecording } from './recording.ts';

export interface Settings {
  readonly numbers: ReadonlySet<number>;
  readonly seconds: readonly number[];
}

export const settingsOf = perRecording(({ scenario }): Settings => {
  const numbers = new Set<number>();
  const seconds: number[] = [];
  const visit = (value: unknown, key: string): void => {
    if (typeof value === 'object' && value !== null)
      for (const [inner, each] of Object.entries(value)) visit(each, Array.isArray(value) ? key : inner);
    if (typeof value !== 'number') return;
    numbers.add(value);
    if (/(?:^u|U)s$/.test(key)) seconds.push(value / 1_000_000);
    if (/ttl|expires|timeout|Ms$/.test(key)) seconds.push(value / 1000);
  };
  visit({ ...scenario, source: null, expect: null }, '');
  return { numbers, seconds };
});
