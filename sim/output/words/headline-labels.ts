/** Labels that replace those of `headline-kinds.ts` where a single run shows more. The manual lists both tables. */
export const SPECIFIC_LABELS = {
  outage: 'Outage',
  notRecovered: 'Not recovered',
  unfinished: 'Unfinished',
  blocked: 'Blocked',
  backlog: 'Backlog',
  unconfirmed: 'Unconfirmed',
  neverSent: 'Never sent',
  returned: 'Returned',
  timedOut: 'Timed out',
  callsFailed: 'Calls failed',
  unroutable: 'Unroutable',
  contained: 'Contained',
  recovered: 'Recovered',
  atRisk: 'At risk',
  inconclusive: 'Inconclusive',
};
