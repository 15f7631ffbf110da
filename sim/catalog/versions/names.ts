/** The versions that have a model of their own, oldest first. */
export const names = ['3.10', '3.11', '3.12', '3.13', '4.0', '4.1', '4.2', '4.3', '4.4'] as const;

export type BrokerVersion = (typeof names)[number];

/**
 * The series that never ran beside the model. It behaves as `from`, except where its source was found to differ. Every
 * answer about it says so.
 */
export const INHERITED = { series: '4.4', from: '4.3' } as const;

/** The series that run on the oldest model, each with its last release. */
export const OLD_SERIES: ReadonlyMap<string, string> = new Map([
  ['3.5', '3.5.8'],
  ['3.6', '3.6.16'],
  ['3.7', '3.7.28'],
  ['3.8', '3.8.35'],
  ['3.9', '3.9.29'],
]);
