/** The figures on the page of an audit. */
import type { Drawings } from '../../../reports/page/render-page.ts';
import { renderScorecard } from '../review/scorecard.ts';
import type { AuditData } from './audit-data.ts';
import { formatRemarks, chooseSectionKey } from './words.ts';

export function drawAudit(data: AuditData): Drawings {
  const risks = data.findings.filter((each) => chooseSectionKey(each) === 'risks');
  const proven = risks.filter((each) => each.proven).length;
  const tiles = renderScorecard([
    { count: proven, label: 'proven by simulation', tone: 'bad' },
    { count: risks.length - proven, label: 'observed, not proven', tone: 'unsure' },
    { count: formatRemarks(data, data.skipped).length, label: 'not checked', tone: 'fault' },
  ]);
  return { figures: { scorecard: tiles } };
}
