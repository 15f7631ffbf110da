/** Words an explanation from its source: as a reason that stands alone, or as the link that ends a chain. */
import { SECOND_US } from '../../../model/time.ts';
import type { LinkSaturation } from '../../../model/world/records/link-saturation.ts';
import { waitBegan } from '../../../model/world/records/reasons.ts';
import { formatBitRate } from '../../scenario/chaos/phrases.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import type { LoggedRecord } from '../../analysis/facts/cluster/record-log.ts';
import { chooseVerb, formatCounted, formatMoment, formatSeconds, formatSubject } from '../words/phrases.ts';
import {
  type ExplanationRemark,
  type ExplanationSource,
  type FailingHandlers,
  listOutages,
  type RecordSequel,
  type RecordSource,
  type SaturationSource,
} from '../../analysis/why/evidence/explanation-source.ts';
import type { Explanation, Reason } from '../../analysis/why/evidence/explanation.ts';
import { listAncestors, nameKind } from '../../analysis/why/evidence/trace.ts';
import { citeRecord, type WaitReason } from '../../analysis/why/evidence/wait-reason.ts';
import { nameHost } from './client-words.ts';
import { findFailingHandlers } from '../../analysis/why/stalls/obstacles/idle-stages.ts';
import { citeSaturation } from '../../analysis/why/stalls/obstacles/saturation.ts';
import { describeLastingOutages, describeStatement } from './reason-texts.ts';
import { describeRecord } from './record-clauses.ts';

/**
 * What the rows that word a source say about it. The clause of a record may speak of a later moment than the record's.
 */
type SourceTraits = Omit<Reason, 'kind' | 'record' | 'timeUs' | 'sentence'> &
  Partial<Pick<Reason, 'timeUs'>> & {
    /** The clause of the cause, which a reason needs if it has no chain. */
    readonly lead?: string | undefined;
  };

export function describeReason(history: History, reason: WaitReason): Reason {
  const { source: _, further, course: _course, timeUs, ...known } = reason;
  const { lead, ...traits } = findTraits(history, reason);
  // A stall states its length itself.
  const remarks = reason.remarks?.filter(({ kind }) => kind !== 'length');
  const own = describeExplanation(history, { source: traits.source, remarks });
  return {
    timeUs,
    ...traits,
    ...known,
    sentence: lead === undefined ? own : `${lead}. ${own}`,
    ...(lead !== undefined && { clauses: [lead, own] }),
    ...(further && { further: further.map((each) => describeReason(history, each)) }),
  };
}

/** The reason that a record gives, in its own clause. */
export function explainRecord(history: History, record: LoggedRecord, sequel?: RecordSequel): Reason {
  return describeReason(history, {
    ...citeRecord(history, record),
    source: { type: 'record', record, sequel },
  });
}

export function explainSaturation(
  saturation: LinkSaturation,
  history: History,
  timeout?: SaturationSource['timeout'],
): Reason {
  const reason = citeSaturation(saturation, history);
  return describeReason(history, { ...reason, source: { ...reason.source, timeout } });
}

export function explainFailingHandlers(
  ...search: Parameters<typeof findFailingHandlers>
): Explanation | null {
  const failure = findFailingHandlers(...search);
  return failure && citeFailingHandlers(failure);
}

/** The sentence of an explanation, without its causes and its full stop. */
export function describeExplanation(
  history: History,
  {
    source,
    remarks = [],
    areOutagesLinked = false,
  }: Pick<Explanation, 'source' | 'remarks' | 'areOutagesLinked'>,
): string {
  return describeSource(history, source, areOutagesLinked) + remarks.map(describeRemark).join('');
}

/** The rule that a link cites. A reason borrows one from the causes of its record, which have links of their own. */
export function findLinkRule(history: History, { source, rule }: Explanation): string {
  if (source.type === 'record') return findOwnClause(history, source)?.rule ?? '';
  return source.type === 'saturation' ? '' : rule;
}

function describeSource(history: History, source: ExplanationSource, areOutagesKnown: boolean): string {
  switch (source.type) {
    case 'statement':
      return areOutagesKnown
        ? describeLastingOutages(listOutages(source))
        : describeStatement(source.statement).text;
    case 'record':
      return describeSequel(source.sequel, findOwnClause(history, source)?.text ?? '');
    case 'row':
      return source.describe(areOutagesKnown);
    case 'saturation':
      return describeSaturation(source);
    case 'failing_handlers':
      return `The handlers of "${source.first.workload}" kept failing${source.first.retries ? ' and retrying' : ''}`;
    case 'conclusion':
      return source.sentence;
  }
}

function findOwnClause(history: History, { record, statement }: RecordSource) {
  return statement ? describeStatement(statement) : describeRecord(record, history);
}

function findTraits(history: History, { source }: WaitReason): SourceTraits {
  switch (source.type) {
    case 'statement': {
      const { hazard, rule, key } = describeStatement(source.statement);
      return { source, hazard, rule, actor: '', key, ofAnyQueue: key };
    }
    case 'record':
      return findRecordTraits(history, source);
    case 'cause':
      return source.cause;
    case 'saturation': {
      const { from, to, bandwidthBps, loss } = source.saturation;
      const key = JSON.stringify(['saturated', from, to, bandwidthBps, source.synchronised]);
      const rule = loss === undefined ? '' : 'NET-27';
      return { source, role: 'condition', hazard: '', rule, actor: from, key, ofAnyQueue: key };
    }
    case 'failing_handlers': {
      const { hazard, key } = findRecordTraits(history, { type: 'record', record: source.obstacle });
      return { ...citeFailingHandlers(source.first), hazard, key, ofAnyQueue: key };
    }
  }
}

/** Without a statement, the hazard and the rule are the first that the record or its causes cite. */
function findRecordTraits(history: History, source: RecordSource): SourceTraits {
  const { record, statement } = source;
  const text = statement && describeStatement(statement);
  const kind = nameKind(record, history);
  const own = describeRecord(record, history);
  const clauses = listAncestors([record]).flatMap((each) => {
    const clause = describeRecord(each, history);
    return clause === null ? [] : { ...clause, kind: nameKind(each, history) };
  });
  const { hazard = '', rule = '' } =
    text ?? clauses.find((each) => each.hazard) ?? clauses.find((each) => each.rule) ?? {};
  // A wait says how it went on, and its cause what happened to the client.
  const cause = text === undefined && record.type === waitBegan ? clauses[1] : undefined;
  const before = cause?.isDetail === true ? undefined : cause;
  const key =
    text?.key ??
    JSON.stringify([kind, own?.actor, own?.identity, before?.kind, before?.actor, before?.identity]);
  const timeUs = own?.timeUs ?? record.timeUs;
  return { source, lead: before?.text, hazard, rule, timeUs, actor: own?.actor ?? '', key, ofAnyQueue: key };
}

function citeFailingHandlers(first: FailingHandlers): Explanation {
  const { timeUs, causes } = first.record;
  const source = { type: 'failing_handlers', first, obstacle: first.record } as const;
  return { kind: 'failing_handlers', source, timeUs, actor: first.workload, rule: '', record: null, causes };
}

function describeSaturation({ saturation, synchronised, timeout }: SaturationSource): string {
  const { from, to, bandwidthBps, loss } = saturation;
  const link = `link from ${nameHost(from)} to ${nameHost(to)}`;
  const traffic = synchronised === undefined ? 'Traffic' : `The synchronisation of queue "${synchronised}"`;
  if (loss === undefined) return `${traffic} saturated the ${formatBitRate(bandwidthBps)} ${link}`;
  const effect = timeout
    ? `${timeout.node} declared ${timeout.peer} down`
    : 'TCP could not keep up with its traffic';
  return `The ${link} had ${Number((loss * 100).toPrecision(6))}% packet loss, so ${effect}`;
}

function describeSequel(sequel: RecordSequel | undefined, clause: string): string {
  switch (sequel?.kind) {
    case undefined:
      return clause;
    case 'unstored':
      return `${formatSubject('consumer', sequel.consumers)} could not store the failed messages in an error queue that was down too, and rejected them when they were redelivered. ${clause}`;
    case 'dead_lettered_back':
      return `${clause}, and queue "${sequel.from}" dead-lettered them back to "${sequel.queue}"`;
    case 'deleted_with_queue':
      return `The messages in queue "${sequel.queue}" were deleted with it`;
  }
}

export function describeRemark(remark: ExplanationRemark): string {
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
    case 'likewise': {
      const others = remark.queues.length - 1;
      return others < 1 ? '' : ` (likewise in ${formatCounted(others, 'other queue')})`;
    }
    case 'no_prefetch_limit':
      return `. ${formatSubject('consumer', remark.consumers)} ${chooseVerb(remark.consumers, 'has', 'have')} no prefetch limit`;
  }
}
