/** The versions that have a model of their own, oldest first. */
export const names = ['3.10', '3.11', '3.12', '3.13', '4.0', '4.1', '4.2', '4.3'] as const;

export type BrokerVersion = (typeof names)[number];
