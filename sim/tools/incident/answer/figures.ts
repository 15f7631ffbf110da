/** The figures of an incident: the cluster at its worst moment, and the logs on a time axis. */
import type { Drawings } from '../../../../reports/page/render-page.ts';
import type { Html } from '../../../../reports/page/markup.ts';
import { renderClusterFigure } from '../../../../reports/replay/cluster-picture.ts';
import { renderIncidentAxis } from './incident-axis.ts';
import type { IncidentReport, WorstMoment } from './report-data.ts';

export function drawIncident(report: IncidentReport): Drawings {
  const { worstMoment } = report;
  return {
    figures: { 'worst moment': worstMoment && renderCluster(worstMoment), axis: renderIncidentAxis(report) },
  };
}

function renderCluster({ time, nodes, cuts }: WorstMoment): Html {
  const states = nodes.map(({ name, state }) => `${name} is ${state}`);
  const partitions = cuts.map(([a, b]) => `${a} cannot reach ${b}`);
  return renderClusterFigure(
    {
      description: `Possibly, at ${time},  ${[...states, ...partitions].join(', ')}.`,
      nodes: nodes.map(({ name, state, alarms }) => ({
        name,
        state,
        role: 'running',
        badges: alarms.map((text) => ({ text, tone: 'stalled' })),
      })),
      cuts,
    },
    `How the cluster may have looked at ${time}`,
  );
}
