/** Colours for an SVG outside of a page, where the page's variables are not known. */
import { PALETTE } from '../page/palette.ts';

/** The picture with the colours of the reader's scheme. */
export function addColourSchemes(svg: string): string {
  const names = Object.keys(PALETTE).filter((name) => new RegExp(`var\\(--${name}[,)]`).test(svg));
  const rule = (scheme: 'light' | 'dark'): string =>
    `svg{${names.map((name) => `--${name}:${PALETTE[name as keyof typeof PALETTE][scheme]}`).join(';')}}`;
  const style = `<style>${rule('light')}@media (prefers-color-scheme:dark){${rule('dark')}}</style>`;
  return svg.replace('>', `>${style}`);
}

/** The picture with written colours in place of the variables in its attributes. */
export function inlineColours(svg: string, scheme: 'light' | 'dark' = 'light'): string {
  return svg.replaceAll(/<[^>]+>/g, (tag) => resolveColours(tag, scheme));
}

export function resolveColours(text: string, scheme: 'light' | 'dark' = 'light'): string {
  return text.replaceAll(/var\(--(\w+)(?:, #\w+)?\)/g, (variable, name: string) =>
    name in PALETTE ? PALETTE[name as keyof typeof PALETTE][scheme] : variable,
  );
}
