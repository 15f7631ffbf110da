/** Words an explanation from its source: as a reason that stands alone, or as the link that ends a chain. */
import { SECOND_US } from '../../time.ts';
import { formatBitRate } from '../../scenario/chaos/phrases.ts';
import { describeLastingOutages } from '../words/outages.ts';
import { chooseVerb, formatCounted, formatMoment, formatSeconds, formatSubject } from '../../text/phrases.ts';
import {
  type ExplanationRemark,
  type ExplanationSource,
  listOutages,
  type RecordSequel,
  type RecordSource,
  type SaturationSource,
} from '../../analysis/causes/evidence/explanation-source.ts';
import type { Explanation, Reason } from '../../analysis/causes/evidence/explanation.ts';
import { nameHost } from './client-words.ts';
import { describeStatement } from './reason-texts.ts';
import { describeRecord } from './record-clauses.ts';
import { describeCauseRow } from './causes/describe-row.ts';
import { describeChainFinding } from './chain-finding-texts.ts';

/** How a reason reads outside a chain, without its full stop. */
export function describeReason(reason: Reason): string {
  const own = describeWithoutLead(reason);
  return reason.lead === undefined ? own : `${describeRecord(reason.lead)}. ${own}`;
}

/** The same without the record behind it. */
export function describeWithoutLead({ source, remarks }: Reason): string {
  // A wait states its length itself.
  return describeExplanation({ source, remarks: remarks?.filter(({ kind }) => kind !== 'length') });
}

/** The sentence of an explanation, without its causes and its full stop. */
export function describeExplanation({
  source,
  remarks = [],
  areOutagesLinked = false,
}: Pick<Explanation, 'source' | 'remarks' | 'areOutagesLinked'>): string {
  return describeSource(source, areOutagesLinked) + remarks.map(describeRemark).join('');
}

function describeSource(source: ExplanationSource, areOutagesKnown: boolean): string {
  switch (source.type) {
    case 'statement':
      return areOutagesKnown
        ? describeLastingOutages(listOutages(source))
        : describeStatement(source.statement);
    case 'record':
      return describeSequel(source.sequel, describeOwnRecord(source));
    case 'row':
      return describeCauseRow(source, areOutagesKnown);
    case 'saturation':
      return describeSaturation(source);
    case 'failing_handlers':
      return `The handlers of "${source.first.workload}" kept failing${source.first.retries ? ' and retrying' : ''}`;
    case 'conclusion':
      return describeChainFinding(source.finding);
  }
}

function describeOwnRecord({ statement, reading }: RecordSource): string {
  if (statement) return describeStatement(statement);
  return reading ? describeRecord(reading) : '';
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
