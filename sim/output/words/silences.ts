/** What a silent client has missed, by the rule of its protocol. */
export const SILENCES: Readonly<Record<string, string>> = {
  'BRK-48': 'missed heartbeats',
  'MQ-20': 'a missed keep-alive',
  'A1-13': 'its idle timeout',
};
