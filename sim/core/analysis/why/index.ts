/** The exports of the stage that finds causes. Code outside the analysis may use only these. */
export { attributeColumn } from './chain/attribution.ts';
export {
  assignBlame,
  type BlameClaim,
  countMessages,
  type ImpactMeasure,
  listClaims,
  type RerunFinding,
  type RerunResult,
} from './chain/blame.ts';
export type { DescribedCause } from './chain/cause-list.ts';
export { findImpactLink } from './chain/shorten.ts';
export { explainRun } from './explain-run.ts';
export { Ledger } from './ledger.ts';
export { summariseStalls } from './clauses/stall-texts.ts';
export { listSubscriberWaits, type SubscriberWait } from './stalls/subscriber-waits.ts';
