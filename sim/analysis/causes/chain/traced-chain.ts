/**
 * Declares the causal chain as the analysis traces it: the events (links) from a fault to a problem. Each link has a
 * statement, which the output turns into a sentence.
 */
import type { StatedStep } from './steps.ts';
import type { RecordReading } from '../evidence/records/record-traits.ts';
import type { Shortage } from '../../facts/cluster/fact.ts';
import type { ShortageFacts } from './explain-shortage.ts';
import type { Explanation } from '../evidence/explanation.ts';
import type { LinkFacts, Chain } from '../../result/chain.ts';
import { nameKind } from '../evidence/trace.ts';
import type { ExplanationSource } from '../evidence/explanation-source.ts';
import { identifyStatement } from '../evidence/reasons/reason-table.ts';

export type LinkStatement =
  | { readonly type: 'step'; readonly step: StatedStep; readonly isStaging?: true }
  | { readonly type: 'record'; readonly reading: RecordReading }
  /** A node that ran short of memory or disk, with the metrics that no record holds. */
  | { readonly type: 'shortage'; readonly shortage: Shortage; readonly facts: ShortageFacts }
  | ({ readonly type: 'explanation' } & Pick<Explanation, 'source' | 'remarks' | 'areOutagesLinked'>);

export interface TracedLink extends LinkFacts {
  readonly statement: LinkStatement;
}

export type TracedChain = Chain<TracedLink, never>;

/** Equal for statements that say the same, at whatever time. */
export function identifyLinkStatement(statement: LinkStatement): string {
  switch (statement.type) {
    case 'step':
      return statement.step.identity;
    case 'record':
      return identifyReading(statement.reading);
    case 'shortage':
      return `shortage ${statement.shortage.number}`;
    case 'explanation': {
      const { source, remarks = [] } = statement;
      const stated = remarks.filter((remark) => remark.kind !== 'likewise' || remark.queues.length > 1);
      return identifySource(source) + (stated.length === 0 ? '' : JSON.stringify(stated));
    }
  }
}

export function identifyReading({ record, history, actor, identity, rule }: RecordReading): string {
  return JSON.stringify([nameKind(record, history), actor, identity, rule]);
}

function identifySource(source: ExplanationSource): string {
  switch (source.type) {
    case 'statement':
      return identifyStatement(source.statement);
    case 'record': {
      const { statement, reading, sequel } = source;
      const identity = statement ? identifyStatement(statement) : reading && identifyReading(reading);
      return `${identity}${sequel?.kind ?? ''}`;
    }
    case 'row':
      return source.key;
    case 'saturation':
      return JSON.stringify([source.saturation.from, source.saturation.to, source.synchronised]);
    case 'failing_handlers':
      return `failing_handlers ${source.first.workload}`;
    case 'conclusion':
      return JSON.stringify(source.finding);
  }
}
