/** Draws the service graph as rows of a timeline. */
import { toTimelineKind } from '../../report-data/format/result-lanes.ts';
import type { ServiceRow, ServiceTree } from '../../../analysis/result/service-tree.ts';
import { type ServiceOutcome, sumDamage } from '../../../analysis/result/services.ts';
import {
  chooseRemarkStyle,
  listOtherSources,
  listServiceRemarks,
  type ServiceRemark,
} from '../../words/service-remarks.ts';
import type { TextSpan, TextTone } from '../document.ts';
import { chooseTimelineTone } from '../tone.ts';
import { drawRate, type DrawnLane, labelGap } from './draw-traffic.ts';

/** Deeper rows lose their outer branches, so that their names keep some room. */
const LEVELS_MAX = 5;
/** Damage below this share of the largest has no colour. */
const QUIET_SHARE = 0.01;
const MARKS: Readonly<Partial<Record<ServiceRemark['kind'], string>>> = {
  own: '● ',
  inherited: '↳ ',
  unknown: '? ',
};

export function listServiceLanes({ rows }: ServiceTree, binSeconds: number): readonly DrawnLane[] {
  const style = chooseRemarkStyle(rows.map(({ node }) => node));
  const remarks = rows.map(({ node }) => listServiceRemarks(node, style));
  const largest = Math.max(...remarks.flat().map(({ damage }) => sumDamage(damage)));
  return rows.map((row, nth): DrawnLane => {
    const { name, due, wait, processed_counts: counts } = row.node;
    const own = remarks[nth]!;
    const drawCells = (scale: Parameters<DrawnLane['draw']>[0]) => {
      // A trickle that lasts for most of the run must not pass for the usual rate.
      const cells = drawRate(scale.sum(counts, binSeconds), due / scale.columns);
      // A row with nothing else to say has room for the whole phrase beside it.
      const isLabelled =
        wait !== null &&
        wait.instances === undefined &&
        own.length > 1 &&
        labelGap(cells, wait, scale, style.formatLength);
      return { cells, isLabelled };
    };
    return {
      indent: drawBranches(row),
      name,
      detail: listOtherSources(row).length > 0 ? '*' : '',
      draw: (scale) => drawCells(scale).cells,
      remark: (scale, columns) => {
        const { isLabelled } = drawCells(scale);
        return fitRemarks(
          own.filter(({ kind }) => kind !== 'wait' || !isLabelled),
          columns,
          largest,
        );
      },
    };
  });
}

function drawBranches({ branches, node, parent }: ServiceRow): string {
  const gap = node.sources.some(({ name }) => name === parent?.name) ? ' ' : '…';
  const levels = branches.map((continues, level) => {
    if (level < branches.length - 1) return continues ? '│ ' : '  ';
    return (continues ? '├' : '└') + gap;
  });
  return levels.slice(-LEVELS_MAX).join('');
}

/** Substantial remarks get further lines if they need them. Any others are only added where there is room. */
function fitRemarks(
  remarks: readonly ServiceRemark[],
  columns: number,
  largest: number,
): readonly (readonly TextSpan[])[] {
  const layOut = (isShort: boolean): readonly (readonly TextSpan[])[] => {
    const lines: TextSpan[][] = [];
    for (const [nth, remark] of remarks.entries()) {
      const { kind, isSubstantial } = remark;
      const text = isShort || nth > 0 ? remark.shortText : remark.text;
      const tone = chooseRemarkTone(remark, largest);
      const mark = kind === remarks[nth - 1]?.kind ? undefined : MARKS[kind];
      const joined = { text: mark === undefined ? `, ${text}` : ` ${mark}${text}`, tone };
      const line = lines.at(-1);
      if (line !== undefined && measure([...line, joined]) <= columns) line.push(joined);
      else if (line === undefined || isSubstantial)
        lines.push([{ text: (MARKS[kind] ?? '  ') + text, tone }]);
      else break;
    }
    return lines;
  };
  const [whole, short] = [layOut(false), layOut(true)];
  return whole.length <= short.length && whole.every((line) => measure(line) <= columns) ? whole : short;
}

function measure(line: readonly TextSpan[]): number {
  return line.reduce((sum, { text }) => sum + text.length, 0);
}

/** Only the place where damage began has its colour. */
function chooseRemarkTone(
  { kind, damage, isSubstantial }: ServiceRemark,
  largest: number,
): TextTone | undefined {
  if (!isSubstantial) return 'muted';
  if (kind === 'wait' || kind === 'lateness') return 'stalled';
  return kind === 'own' && sumDamage(damage) >= largest * QUIET_SHARE
    ? chooseOutcomeTone(damage[0]!.outcome)
    : undefined;
}

function chooseOutcomeTone(outcome: ServiceOutcome): TextTone | undefined {
  const isOutsideScorecard = outcome === 'diverted' || outcome === 'queued' || outcome === 'intended';
  return isOutsideScorecard ? undefined : chooseTimelineTone(toTimelineKind(outcome));
}
