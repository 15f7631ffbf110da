/** Words the reasons for waits, which `stalls/` finds as data. */
import { SECOND_US } from '../../../../model/time.ts';
import type { LinkSaturation } from '../../../../model/world/records/link-saturation.ts';
import { waitBegan } from '../../../../model/world/records/reasons.ts';
import { formatBitRate } from '../../../scenario/chaos/phrases.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import { formatMoment, formatSeconds } from '../../words/phrases.ts';
import type { Explanation, Reason } from '../evidence/explanation.ts';
import type { ReasonStatement } from '../evidence/reason-statement.ts';
import { listAncestors, nameKind } from '../evidence/trace.ts';
import {
  citeRecord,
  type FailingHandlers,
  type ReasonRemark,
  type SaturationSource,
  type WaitReason,
} from '../evidence/wait-reason.ts';
import { nameHost } from '../phrases/client-words.ts';
import { findFailingHandlers } from '../stalls/obstacles/idle-stages.ts';
import { citeSaturation } from '../stalls/obstacles/saturation.ts';
import { describeStatement } from './reason-texts.ts';
import { describeRecord } from './record-clauses.ts';

/** What wording adds to the data of a reason. The clause of a record may speak of a later moment than the record's. */
type ReasonWords = Omit<Reason, 'kind' | 'record' | 'timeUs'> & Partial<Pick<Reason, 'timeUs'>>;

export function describeReason(history: History, reason: WaitReason): Reason {
  return addWords(history, reason, describeSource(history, reason));
}

/** The reason that a record gives, in its own clause. */
export function explainRecord(history: History, record: LoggedRecord): Reason {
  return describeReason(history, citeRecord(history, record));
}

/** `effectOfLoss` is what followed if packet loss was the limit. */
export function explainSaturation(
  saturation: LinkSaturation,
  history: History,
  effectOfLoss?: string,
): Reason {
  const reason = citeSaturation(saturation, history);
  return addWords(history, reason, describeSaturation(reason.source, effectOfLoss));
}

export function explainFailingHandlers(
  ...search: Parameters<typeof findFailingHandlers>
): Explanation | null {
  const failure = findFailingHandlers(...search);
  return failure && describeFailingHandlers(failure);
}

function addWords(history: History, reason: WaitReason, words: ReasonWords): Reason {
  const { source: _, remarks = [], further, course, timeUs, ...known } = reason;
  const sentences = course?.map((each) => describeReason(history, each).sentence);
  return remarks.reduce<Reason>(addRemarkWords, {
    timeUs,
    ...words,
    ...known,
    ...(further && { further: further.map((each) => describeReason(history, each)) }),
    ...(sentences && { course: [...new Set(sentences)].join('. ') }),
  });
}

function describeSource(history: History, { source }: WaitReason): ReasonWords {
  switch (source.type) {
    case 'statement': {
      const { text, ...words } = describeStatement(source.statement);
      return { ...words, sentence: text, actor: '', ofAnyQueue: words.key };
    }
    case 'record':
      return describeCitedRecord(history, source.record, source.statement);
    case 'cause':
      return source.cause;
    case 'saturation':
      return describeSaturation(source);
    case 'failing_handlers': {
      const { hazard, key, ofAnyQueue } = describeCitedRecord(history, source.obstacle, undefined);
      return { ...describeFailingHandlers(source.first), hazard, key, ofAnyQueue };
    }
  }
}

/** Without a statement, the hazard and the rule are the first that the record or its causes cite. */
function describeCitedRecord(
  history: History,
  record: LoggedRecord,
  statement: ReasonStatement | undefined,
): ReasonWords {
  const text = statement && describeStatement(statement);
  const kind = nameKind(record, history);
  const own = describeRecord(record, history);
  const clauses = listAncestors([record]).flatMap((each) => {
    const clause = describeRecord(each, history);
    return clause === null ? [] : { ...clause, kind: nameKind(each, history) };
  });
  const { hazard = '', rule = '' } =
    text ?? clauses.find((each) => each.hazard) ?? clauses.find((each) => each.rule) ?? {};
  const clause = text?.text ?? own?.text ?? '';
  // A wait says how it went on, and its cause what happened to the client.
  const cause = text === undefined && record.type === waitBegan ? clauses[1] : undefined;
  const before = cause?.isDetail === true ? undefined : cause;
  const key =
    text?.key ??
    JSON.stringify([kind, own?.actor, own?.identity, before?.kind, before?.actor, before?.identity]);
  return {
    sentence: before === undefined ? clause : `${before.text}. ${clause}`,
    ...(before && { clauses: [before.text, clause] as const }),
    hazard,
    rule,
    timeUs: own?.timeUs ?? record.timeUs,
    actor: own?.actor ?? '',
    asLink: { kind, sentence: clause, rule: text?.rule ?? own?.rule ?? '' },
    key,
    ofAnyQueue: key,
  };
}

function describeSaturation(
  { saturation, synchronised }: SaturationSource,
  effectOfLoss = 'TCP could not keep up with its traffic',
): ReasonWords {
  const { from, to, bandwidthBps, loss } = saturation;
  const link = `link from ${nameHost(from)} to ${nameHost(to)}`;
  const traffic = synchronised === undefined ? 'Traffic' : `The synchronisation of queue "${synchronised}"`;
  const sentence =
    loss === undefined
      ? `${traffic} saturated the ${formatBitRate(bandwidthBps)} ${link}`
      : `The ${link} had ${Number((loss * 100).toPrecision(6))}% packet loss, so ${effectOfLoss}`;
  const key = JSON.stringify(['saturated', from, to, bandwidthBps, synchronised]);
  return {
    role: 'condition',
    sentence,
    asLink: { kind: 'saturated_link', sentence, rule: '' },
    key,
    ofAnyQueue: key,
    hazard: '',
    actor: from,
    rule: loss === undefined ? '' : 'NET-27',
  };
}

function describeFailingHandlers({ workload, retries, record }: FailingHandlers): Explanation {
  return {
    kind: 'failing_handlers',
    sentence: `The handlers of "${workload}" kept failing${retries ? ' and retrying' : ''}`,
    timeUs: record.timeUs,
    actor: workload,
    rule: '',
    record: null,
    causes: record.causes,
  };
}

/** Continues the sentence in each of its forms. Only the link of a chain has a length, which a stall states itself. */
function addRemarkWords(reason: Reason, remark: ReasonRemark): Reason {
  const words = describeRemark(remark);
  const asLink = reason.asLink && { asLink: { ...reason.asLink, sentence: reason.asLink.sentence + words } };
  if (remark.kind === 'length') return { ...reason, ...asLink };
  const clauses = reason.clauses && ([reason.clauses[0], reason.clauses[1] + words] as const);
  return { ...reason, sentence: reason.sentence + words, clauses, ...asLink };
}

function describeRemark(remark: ReasonRemark): string {
  switch (remark.kind) {
    case 'only_cluster':
      return `. It knew no host outside cluster "${remark.cluster}", which was down`;
    case 'all_hosts_away':
      return ` or its other nodes${remark.havePaused ? ', because all of them had paused' : ''}`;
    case 'length':
      return `, for ${formatSeconds(remark.lengthUs / SECOND_US)}`;
    case 'outputs_unconfirmed':
      return `. The outputs of "${remark.service}" were never confirmed`;
    case 'ended': {
      const rest = remark.hasWaitGoneOn ? ', and no record shows why the wait went on' : '';
      return `. That ended at ${formatMoment(remark.endedUs / SECOND_US)}${rest}`;
    }
    case 'partial':
      return '. That explains only part of the wait';
  }
}
