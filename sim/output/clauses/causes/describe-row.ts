/** Words a row of the tables of causes, by the tables beside this file. */
import { type CauseTexts, toCausePhrases } from './cause-phrases.ts';
import { classicQueueTexts } from './lost-in-classic-queues.ts';
import { replicatedQueueTexts } from './lost-in-replicated-queues.ts';
import { onTheWayTexts } from './lost-on-the-way.ts';
import { unroutableTexts } from './lost-unroutable.ts';
import { protocolTexts } from './lost-in-protocols.ts';
import { repeatedTexts } from './repeated.ts';
import { reorderedTexts } from './reordered.ts';
import { stuckTexts } from './stuck.ts';
import type { RowSource } from '../../../analysis/causes/evidence/explanation-source.ts';
import { describeOutage } from '../../words/outages.ts';

const TEXTS: Required<CauseTexts> = {
  ...classicQueueTexts,
  ...replicatedQueueTexts,
  ...onTheWayTexts,
  ...unroutableTexts,
  ...protocolTexts,
  ...repeatedTexts,
  ...reorderedTexts,
  ...stuckTexts,
};

/** For the sentences that tell of their outage themselves: what is left to say if it is stated elsewhere. */
const AFTER_KNOWN_OUTAGE: CauseTexts = {
  disk_lost: ({ queue }) => `These messages in ${queue} were in a data directory that was lost`,
  autoheal: ({ node, queue }) => `${node} discarded the messages that only its side of ${queue} had`,
};

export function describeCauseRow({ row, names, outage }: RowSource, isOutageKnown: boolean): string {
  const phrases = toCausePhrases(names);
  const [whole, rest] = [TEXTS[row], AFTER_KNOWN_OUTAGE[row]];
  if (outage === undefined) return whole(phrases);
  if (isOutageKnown) return (rest ?? whole)(phrases);
  return rest === undefined ? `${describeOutage(outage)}. ${whole(phrases)}` : whole(phrases);
}
