/** The pages of tools, as their commands write them. */
import { renderPage } from '../../reports/page/render-page.ts';
import type { IncidentReport } from '../../sim/tools/incident/answer/report-data.ts';
import type { AuditData } from '../../sim/tools/audit/audit-data.ts';
import { describeAudit } from '../../sim/tools/audit/document.ts';
import { drawAudit } from '../../sim/tools/audit/figures.ts';
import { describeIncident } from '../../sim/tools/incident/document.ts';
import { drawIncident } from '../../sim/tools/incident/answer/figures.ts';

export function renderAudit(data: AuditData, rerun: string): string {
  return renderPage(describeAudit(data, { rerun }), drawAudit(data));
}

export function renderIncident(report: IncidentReport): string {
  return renderPage(describeIncident(report), drawIncident(report));
}
