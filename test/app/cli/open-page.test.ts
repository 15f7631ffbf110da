import process from 'node:process';
import { expect, test } from 'vitest';
import { openPage } from '../../../sim/app/cli/open-page.ts';
import { terminalTo } from './captured.ts';

test.runIf(process.platform === 'linux')('without a display, `--open` names the page to open', async () => {
  const printed: string[] = [];
  const print = (text: string): void => void printed.push(text);
  await openPage('report.html', terminalTo({ out: print, err: print }, { environment: {} }));
  expect(printed).toEqual(['Could not start a browser. Open report.html manually.\n']);
});
