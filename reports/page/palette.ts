/**
 * The colours of page and charts, light and dark. Charts name colours as CSS variables with the light value as a
 * default. So an SVG follows the page's scheme, and still has colours outside of the page. No information depends on
 * colour alone: each fill for a state also has a word, a letter or a pattern (`patterns.ts`).
 */
import type { TextTone } from '../../sim/output/document/document.ts';

interface Shade {
  readonly light: string;
  readonly dark: string;
}

/** One colour for each meaning. A test checks the contrast with the ground: 4.5 for text, 3 for marks. */
export const PALETTE = {
  page: { light: '#ffffff', dark: '#14171a' },
  surface: { light: '#ffffff', dark: '#1b1f24' },
  sunken: { light: '#f4f5f7', dark: '#23282e' },
  ink: { light: '#16191d', dark: '#eef0f2' },
  muted: { light: '#5b636d', dark: '#a5aeb9' },
  hairline: { light: '#dfe2e6', dark: '#333a42' },
  grid: { light: '#eceef1', dark: '#2a3038' },
  /** Focus, selection and the chosen moment. */
  accent: { light: '#1a5fd0', dark: '#82b1ff' },

  // What happened to messages and clients. These hues mean nothing else.
  lost: { light: '#c8102e', dark: '#ff7078' },
  unconfirmed: { light: '#a8557a', dark: '#e0a0bd' },
  duplicated: { light: '#cf7a00', dark: '#eba52a' },
  duplicatedText: { light: '#8a5200', dark: '#f0b445' },
  redelivered: { light: '#00767f', dark: '#4fcbd3' },
  /** Blocked, stalled or unavailable. */
  stalled: { light: '#6d35c2', dark: '#c3a5f7' },
  stalledGround: { light: '#ece3fb', dark: '#33264d' },

  // Verdicts and expectations.
  bad: { light: '#c8102e', dark: '#ff7078' },
  badGround: { light: '#fdeef0', dark: '#3a1d1c' },
  good: { light: '#17683a', dark: '#78d6a0' },
  goodGround: { light: '#e4f3e8', dark: '#17301f' },
  unsure: { light: '#7a5200', dark: '#f0c15c' },
  unsureGround: { light: '#fbf1d9', dark: '#352a12' },

  // Faults and failed nodes are slate, so that their problem stands out.
  fault: { light: '#39434f', dark: '#c5ced9' },
  faultGround: { light: '#e9ecf0', dark: '#2b323a' },
  faultLine: { light: '#b4bcc7', dark: '#505a67' },
  running: { light: '#dcefe2', dark: '#203a2a' },

  // Queues and their traffic.
  leader: { light: '#125a86', dark: '#7cc4ef' },
  mirror: { light: '#c9e1f0', dark: '#1f445b' },
  mirrorLine: { light: '#7fb3d3', dark: '#3a6a88' },
  /** Queued messages at a leader, and at other replicas. */
  pile: { light: '#7f8a99', dark: '#7b8694' },
  copy: { light: '#d3d8de', dark: '#3a424c' },
  confirmed: { light: '#125a86', dark: '#7cc4ef' },
  delivered: { light: '#17683a', dark: '#78d6a0' },
} as const satisfies Readonly<Record<string, Shade>>;

export type ColourName = keyof typeof PALETTE;

/** A colour for a chart or a style: the CSS variable with its default. */
export function colour(name: ColourName): string {
  return `var(--${name}, ${PALETTE[name].light})`;
}

function formatDeclarations(shade: keyof Shade): string {
  return (Object.keys(PALETTE) as ColourName[]).map((name) => `--${name}:${PALETTE[name][shade]}`).join(';');
}

/** The CSS variables for both schemes. Print is always light. */
export function formatPaletteStyle(): string {
  return (
    `:root{color-scheme:light dark;${formatDeclarations('light')}}` +
    `@media screen and (prefers-color-scheme:dark){:root{${formatDeclarations('dark')}}}`
  );
}

/** The shade of a tone that has enough contrast for text, and for a fill behind text. */
export function chooseTextColour(tone: TextTone): ColourName {
  return tone === 'duplicated' ? 'duplicatedText' : tone;
}
