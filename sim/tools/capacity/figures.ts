/** The figures of a capacity plan: memory and disk during the outage, without and with the advised change. */
import type { Drawings } from '../../../reports/page/render-page.ts';
import type { Html } from '../../../reports/page/markup.ts';
import { renderUsageFigure } from '../../../reports/sections/timelines.ts';
import type { InternalCapacityResult } from './capacity.ts';
import { findAdvisedChange } from './details.ts';
import { isCertain, type OutageTrial } from './fixes.ts';
import { SECOND_US } from '../../time.ts';

export function drawCapacity(internal: InternalCapacityResult['internal']): Drawings {
  const { outage } = internal;
  const advised = findAdvisedChange(internal);
  return {
    figures: { 'as it is': outage && renderCharts(outage.asItIs), changed: advised && renderCharts(advised) },
  };
}

/** Shows the node that the answer names, or else the fullest. */
function renderCharts({ run, forecast }: OutageTrial): Html {
  const { resources, series, reachedS, awayS } = run;
  const away = { fromUs: 0, toUs: Math.min(reachedS, awayS) * SECOND_US, label: 'Consumers are away' };
  const node = (forecast.find(isCertain) ?? forecast[0])?.node;
  const shown = node === undefined ? resources : { [node]: resources[node]! };
  return renderUsageFigure(shown, series, Math.max(1, reachedS) * SECOND_US, [away]);
}
