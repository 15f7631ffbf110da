/** The remark beside counts of deliveries that differ from those of the headline. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { explainDeliveryCounts } from '../../sim/output/words/delivery-counts.ts';
import { type Html, html } from '../page/markup.ts';

export function renderDeliveryCounts(result: RunResult): Html | false {
  const text = explainDeliveryCounts(result);
  return text !== '' && html`<p class="lead delivery-counts">${text}</p>`;
}
