/** Patterns that distinguish states without colour, in page coordinates, so that neighbouring spans share a hatch. */
import type { NodeState, QueueState } from '../../sim/analysis/result/result.ts';
import { type Html, trusted } from './markup.ts';
import { colour, type ColourName } from './palette.ts';

interface FillPattern {
  readonly ground: ColourName;
  readonly line: ColourName;
  /** The path of the pattern in a tile of 8 × 8 pixels. */
  readonly path: string;
  readonly dots?: boolean;
}

const PATTERNS: Readonly<Record<string, FillPattern>> = {
  paused: { ground: 'faultGround', line: 'faultLine', path: 'M-2 10L10 -2M-2 2L2 -2M6 10L10 6' },
  stopped: { ground: 'faultGround', line: 'faultLine', path: 'M-2 -2L10 10M-2 6L2 10M6 -2L10 2' },
  frozen: { ground: 'faultGround', line: 'faultLine', path: 'M2 2h.01M6 6h.01', dots: true },
  booting: { ground: 'faultGround', line: 'faultLine', path: 'M0 0L4 4L0 8M4 0L8 4L4 8' },
  unsynchronised: { ground: 'surface', line: 'mirrorLine', path: 'M-2 10L10 -2M-2 2L2 -2M6 10L10 6' },
  unreadable: { ground: 'surface', line: 'hairline', path: 'M0 0L8 8M8 0L0 8' },
  computed: { ground: 'surface', line: 'hairline', path: 'M2 2h1.6' },
  broken: { ground: 'surface', line: 'stalledGround', path: 'M-2 10L10 -2M-2 2L2 -2M6 10L10 6' },
};

function fill(pattern: string): string {
  return `url(#pattern-${pattern})`;
}

export interface Fill {
  readonly fill: string;
  /** The colour of a label on the fill. */
  readonly ink: string;
  /** The outline that keeps a label legible on a pattern. */
  readonly halo?: string;
}

const INK = colour('ink');

function hatch(pattern: string): Fill {
  return { fill: fill(pattern), ink: INK, halo: colour(PATTERNS[pattern]!.ground) };
}

export const NODE_FILLS: Readonly<Record<NodeState, Fill>> = {
  running: { fill: colour('running'), ink: INK },
  paused: hatch('paused'),
  stopped: hatch('stopped'),
  down: { fill: colour('fault'), ink: colour('page') },
  frozen: hatch('frozen'),
  booting: hatch('booting'),
};

/** A running node with an alarm, or one that is partitioned or unreachable. */
export const IMPAIRED_FILL: Fill = { fill: colour('faultLine'), ink: INK };

export const QUEUE_FILLS: Readonly<Record<QueueState, Fill>> = {
  running: { fill: 'transparent', ink: INK },
  syncing: hatch('unsynchronised'),
  down: hatch('broken'),
  stopped: hatch('broken'),
  crashed: hatch('broken'),
};

export const LEADER_FILL: Fill = { fill: colour('leader'), ink: colour('page') };
export const SYNCHRONISED_FILL: Fill = { fill: colour('mirror'), ink: INK };
export const UNSYNCHRONISED_FILL: Fill = hatch('unsynchronised');
export const UNREADABLE_FILL: Fill = hatch('unreadable');
export const FAST_FORWARDED_FILL = fill('computed');

/** The definitions must not have `display: none`, because browsers then drop the patterns. */
export function renderPatternDefinitions(): Html {
  const patterns = Object.entries(PATTERNS).map(([name, { ground, line, path, dots }]) => {
    const stroke = dots === true ? 'stroke-width="2.6" stroke-linecap="round"' : 'stroke-width="1.6"';
    return (
      `<pattern id="pattern-${name}" width="8" height="8" patternUnits="userSpaceOnUse">` +
      `<rect width="8" height="8" fill="${colour(ground)}"/>` +
      `<path d="${path}" fill="none" stroke="${colour(line)}" ${stroke}/></pattern>`
    );
  });
  return trusted(
    `<svg width="0" height="0" style="position:absolute" aria-hidden="true" focusable="false"><defs>${patterns.join('')}</defs></svg>`,
  );
}
