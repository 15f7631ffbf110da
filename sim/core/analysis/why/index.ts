/** The exports of the stage that finds causes. Code outside the analysis may use only these. */
export {
  type BlameClaim,
  countMessages,
  type ImpactMeasure,
  listClaims,
  type RerunFinding,
} from './chain/blame.ts';
export type { DescribedCause } from './chain/cause-list.ts';
export { findImpactLink } from './chain/shorten.ts';
export { settleFacts } from './settle-facts.ts';
export { Ledger } from './ledger.ts';
export { listSubscriberWaits, type SubscriberWait, writeSubscriberWait } from './stalls/subscriber-waits.ts';
