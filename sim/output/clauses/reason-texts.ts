/** Words the reason for a wait with the sentence of its row. */
import type { ReasonWords } from '../../analysis/causes/evidence/reasons/reason-row.ts';
import {
  type ReasonKind,
  type ReasonStatement,
  waitReasons,
} from '../../analysis/causes/evidence/reasons/reason-table.ts';
import { nameLink, nameQueue } from '../words/names.ts';
import { describeLastingOutages, describeOutage } from '../words/outages.ts';
import { chooseVocabulary } from '../words/vocabulary.ts';
import { nameHost } from './client-words.ts';
import { formatMissingRoute } from './missing-route.ts';
import { nameNeededPeers } from './strategy-clauses.ts';

const WORDS: ReasonWords = {
  nameQueue,
  nameLink,
  nameHost,
  nameNeededPeers,
  chooseVocabulary,
  describeOutage,
  describeLastingOutages,
  formatMissingRoute,
};

export function describeStatement<Kind extends ReasonKind>({
  kind,
  subjects,
}: ReasonStatement<Kind>): string {
  return waitReasons[kind].say(subjects, WORDS);
}
