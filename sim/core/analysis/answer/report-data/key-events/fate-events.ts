/** The key events about lost, stuck, skipped and duplicated messages: a line for each burst. */
import { isInstant } from '../../../result/bursts.ts';
import { joinHazardsAcrossQueues } from '../../../why/chain/cause-list.ts';
import type { CauseGroup } from '../../../why/message-fates/cause-tally.ts';
import { UNEXPLAINED } from '../../../why/message-fates/cause.ts';
import { type GroupBurst, listGroupBursts } from '../../../why/message-fates/group-bursts.ts';
import { nameFate } from '../../../words/fate-names.ts';
import { formatCounted, formatMoment, formatNumber, quote } from '../../../words/phrases.ts';
import type { WeighedLine } from './timeline-board.ts';

const FATES_MAX = 4;
/** Lines for the later bursts of all fates together. A fate with more bursts shows its first, and sums up. */
const LATER_BURSTS_MAX = 4;

/** The worst fate first. Messages that were only reordered get no line. */
export function describeFates(groups: readonly CauseGroup[]): WeighedLine[] {
  const affected = groups.filter(({ cause }) => cause.outcome !== 'reordered');
  let linesLeft = LATER_BURSTS_MAX;
  return joinHazardsAcrossQueues(affected)
    .slice(0, FATES_MAX)
    .flatMap((group) => {
      const { queue, queues, messages } = group;
      const owner = queues.length > 1 ? formatCounted(queues.length, 'queue') : queue && quote(queue);
      const bursts = listGroupBursts(group);
      const shown = bursts.length - 1 <= linesLeft ? bursts : bursts.slice(0, 1);
      linesLeft -= shown.length - 1;
      const total = `${formatNumber(messages)} in total${shown === bursts ? '' : ` by ${formatEnd(bursts.at(-1)!)}`}`;
      return shown.map((burst, nth) => {
        const { cause, first } = bursts.length === 1 ? group : burst;
        const { hazard, rule, sentence } = cause;
        const place = bursts.length === 1 ? '' : `: burst ${nth + 1} of ${bursts.length}, ${total}`;
        return {
          timeUs: burst.fromUs,
          weight: -2,
          sentence: describeBurst({ ...burst, cause }, owner) + place,
          records: [],
          because: { hazard, rule, sentence, message: first },
        };
      });
    });
}

function formatEnd({ toUs }: GroupBurst): string {
  return formatMoment(toUs / 1_000_000);
}

function describeBurst(burst: GroupBurst, owner: string): string {
  const { count: messages, confirmed, nacked, cause } = burst;
  const { outcome, hazard, rule } = cause;
  const isLoss = outcome === 'lost' || outcome === 'stuck';
  const status = confirmed === 0 ? 'unconfirmed ' : 'confirmed ';
  const which = isLoss && nacked < messages && (confirmed === 0 || confirmed === messages) ? status : '';
  const some =
    isLoss && confirmed > 0 && confirmed < messages ? `, ${formatNumber(confirmed)} of them confirmed` : '';
  const what = `${formatCounted(messages, `${which}message`)}${owner && ` for ${owner}`}`;
  const fate = nameFate({ outcome, messages, confirmed, nacked }, cause.words);
  const period = isInstant(burst) ? '' : ` between now and ${formatEnd(burst)}`;
  const name = hazard === UNEXPLAINED ? 'no known hazard' : hazard || rule;
  return `${what} ${messages === 1 ? 'is' : 'are'} ${fate}${period}${some}${name && ` (${name})`}`;
}
