/**
 * Finds a browser for tests: Debian's chromium, a related browser, or the one that `WATERSHIP_CHROMIUM` names.
 * Nothing is downloaded. Without a browser the browser tests are skipped with a message, except in CI, where a
 * missing browser is a failure.
 */
import { existsSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';

/** The headless shell builds no browser window, and so opens a page in a quarter of the processor time. */
const PATHS = [
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
];

/** The reason that a skipped browser test gives. */
export const NO_CHROMIUM =
  'chromium is not installed (apt-get install chromium), so the page was not looked at';

const QUIET = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** A headless browser, or null if none is installed. In CI a missing browser throws. */
export async function launchChromium(): Promise<Browser | null> {
  const named = process.env['WATERSHIP_CHROMIUM'];
  const executablePath = (named === undefined ? PATHS : [named]).find((path) => existsSync(path));
  if (executablePath !== undefined) return chromium.launch({ executablePath, args: QUIET });
  if (process.env['CI'] !== undefined) throw new Error(NO_CHROMIUM);
  return null;
}
