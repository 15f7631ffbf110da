/** Prints blocks with the colours and the width of a stream. */
import { type Blocks, caveat } from '../../output/document/blocks.ts';
import { renderTerminal, type TerminalOptions } from '../../output/document/terminal/render-terminal.ts';
import type { Terminal } from './terminal.ts';

type PrintOptions = Omit<TerminalOptions, 'paint' | 'columns'>;

export function printOut(terminal: Terminal, blocks: Blocks, options: PrintOptions = {}): void {
  terminal.out(
    renderTerminal(blocks, { ...options, paint: terminal.paintOut, columns: terminal.outColumns }),
  );
}

export function printErr(terminal: Terminal, blocks: Blocks, options: PrintOptions = {}): void {
  const columns = terminal.errIsTerminal ? terminal.errColumns : undefined;
  terminal.err(renderTerminal(blocks, { ...options, paint: terminal.paintErr, columns }));
}

/** Caveats go to stderr, because stdout may hold a scenario or be read by a script. In a log, each is one line. */
export function printCaveats(caveats: readonly string[], terminal: Terminal): void {
  printErr(terminal, caveats.map(caveat), { proseColumns: Infinity });
}
