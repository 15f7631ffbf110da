/** Opens a page with the program that shows pages on this machine. */
import { spawn } from 'node:child_process';
import { toPrintable } from '../../text/printable.ts';
import type { Terminal } from './terminal.ts';
import path from 'node:path';
import process from 'node:process';

const programs: Readonly<Record<string, string>> = { darwin: 'open', win32: 'explorer.exe' };
/** Without any of these, `xdg-open` starts but shows nothing, as in a container or over SSH. */
const DESKTOP_VARIABLES = ['DISPLAY', 'WAYLAND_DISPLAY', 'BROWSER', 'WSL_DISTRO_NAME'];

export async function openPage(file: string, terminal: Terminal): Promise<void> {
  if (!(await isOpened(path.resolve(file), terminal)))
    terminal.err(`Could not start a browser. Open ${toPrintable(file)} manually.\n`);
}

function isOpened(file: string, { environment }: Terminal): Promise<boolean> {
  const hasDesktop = DESKTOP_VARIABLES.some((name) => environment[name]);
  const program = programs[process.platform] ?? (hasDesktop ? 'xdg-open' : null);
  if (program === null) return Promise.resolve(false);
  return new Promise((resolve) => {
    const child = spawn(program, [file], { detached: true, stdio: 'ignore' });
    child.once('error', () => resolve(false));
    child.once('spawn', () => {
      child.unref();
      resolve(true);
    });
  });
}
