/** Outages of nodes in words. */
import type { LongestOutage } from '../../analysis/result/measured-run.ts';
import { chooseVerb, formatSeconds, list } from '../../text/phrases.ts';
import { listStoppedNodes, type NodeOutage } from '../../analysis/result/outage.ts';
import { isNoticeable } from '../../analysis/result/key-metrics.ts';

const outageWords: { readonly [how in NodeOutage['how']]: string } = {
  killed: 'was killed',
  powered_off: 'lost power',
  stopped: 'was stopped',
  app_stopped: 'was stopped',
  paused: 'paused',
  autoheal: 'was restarted by autoheal',
  frozen: 'was frozen',
  boot_failed: 'failed to boot',
  reset: 'was reset',
  joined: 'joined another cluster',
  cut_off: 'was partitioned from its peers',
  disk_lost: 'lost its disk',
};

/** Such as `rabbit1 was killed`. */
export function describeOutage({ node, how }: NodeOutage): string {
  return `${node} ${outageWords[how]}`;
}

/** Such as `rabbit1 was never restarted`, for a reader who knows of the outages. */
export function describeLastingOutages(outages: readonly NodeOutage[]): string {
  const stopped = listStoppedNodes(outages);
  return stopped.length === 0
    ? `${list(outages.map(({ node }) => node))} never resumed`
    : `${list(stopped)} ${chooseVerb(stopped, 'was', 'were')} never restarted`;
}

export function formatOutage(outage: LongestOutage, formatLength = formatSeconds): string {
  if (!isNoticeable(outage)) return 'none';
  if (outage.end === 'never') return 'ongoing';
  return `${outage.end === 'cut_short' ? '≥ ' : ''}${formatLength(outage.seconds)}`;
}
