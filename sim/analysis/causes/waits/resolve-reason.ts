/** Completes the reason for a wait with its actor, its hazard, and the key that tells it from other reasons. */
import type { LinkSaturation } from '../../../world/records/link-saturation.ts';
import { waitBegan } from '../../../world/records/reasons.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import type {
  FailingHandlers,
  RecordSequel,
  RecordSource,
  SaturationSource,
} from '../evidence/explanation-source.ts';
import type { Explanation, Reason } from '../evidence/explanation.ts';
import { listAncestors, nameKind } from '../evidence/trace.ts';
import { citeRecord, type WaitReason } from '../evidence/wait-reason.ts';
import { findFailingHandlers } from './obstacles/idle-stages.ts';
import { citeSaturation } from './obstacles/saturation.ts';
import { citeStatement, identifyStatement } from '../evidence/reasons/reason-table.ts';
import { readRecord } from '../evidence/records/read-record.ts';

/** What follows from a source. A record may be about a later moment than its own. */
type SourceTraits = Omit<Reason, 'kind' | 'record' | 'timeUs'> & Partial<Pick<Reason, 'timeUs'>>;

export function resolveReason(history: History, reason: WaitReason): Reason {
  const { source: _, further, course: _course, timeUs, ...known } = reason;
  return {
    timeUs,
    ...findTraits(history, reason),
    ...known,
    ...(further && { further: further.map((each) => resolveReason(history, each)) }),
  };
}

/** The reason that a record gives by itself. */
export function explainRecord(history: History, record: LoggedRecord, sequel?: RecordSequel): Reason {
  return resolveReason(history, {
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
  return resolveReason(history, { ...reason, source: { ...reason.source, timeout } });
}

export function explainFailingHandlers(
  ...search: Parameters<typeof findFailingHandlers>
): Explanation | null {
  const failure = findFailingHandlers(...search);
  return failure && citeFailingHandlers(failure);
}

/** The rule that a link cites. A reason borrows one from the causes of its record, which have links of their own. */
export function findLinkRule(history: History, { source, rule }: Explanation): string {
  if (source.type === 'record')
    return (
      (source.statement ? citeStatement(source.statement) : readRecord(source.record, history))?.rule ?? ''
    );
  return source.type === 'saturation' ? '' : rule;
}

function findTraits(history: History, { source }: WaitReason): SourceTraits {
  switch (source.type) {
    case 'statement': {
      const key = identifyStatement(source.statement);
      return { source, ...citeStatement(source.statement), actor: '', key, ofAnyQueue: key };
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

/**
 * Finds the traits of a record. Without a statement, the hazard and the rule are the first that the record or its
 * causes cite.
 */
function findRecordTraits(history: History, source: RecordSource): SourceTraits {
  const { record, statement } = source;
  const stated = statement && citeStatement(statement);
  const kind = nameKind(record, history);
  const recordReading = readRecord(record, history);
  const readings = listAncestors([record]).flatMap((each) => readRecord(each, history) ?? []);
  const { hazard = '', rule = '' } =
    stated ?? readings.find((each) => each.hazard) ?? readings.find((each) => each.rule) ?? {};
  // A wait says how it went on, and its cause what happened to the client.
  const cause = stated === undefined && record.type === waitBegan ? readings[1] : undefined;
  const lead = cause?.isDetail === true ? undefined : cause;
  const key = statement
    ? identifyStatement(statement)
    : JSON.stringify([
        kind,
        recordReading?.actor,
        recordReading?.identity,
        lead && nameKind(lead.record, history),
        lead?.actor,
        lead?.identity,
      ]);
  const timeUs = recordReading?.timeUs ?? record.timeUs;
  return {
    source: { ...source, reading: recordReading },
    lead,
    hazard,
    rule,
    timeUs,
    actor: recordReading?.actor ?? '',
    key,
    ofAnyQueue: key,
  };
}

function citeFailingHandlers(first: FailingHandlers): Explanation {
  const { timeUs, causes } = first.record;
  const source = { type: 'failing_handlers', first, obstacle: first.record } as const;
  return { kind: 'failing_handlers', source, timeUs, actor: first.workload, rule: '', record: null, causes };
}
