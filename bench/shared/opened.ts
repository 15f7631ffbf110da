/**
 * Opens a page from disk in a browser without a network. Logs the page's requests, its messages, and violations of its
 * policy.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';

export interface Opened {
  readonly page: Page;
  /** The requests, messages and violations of the page. */
  readonly complaints: string[];
}

export interface Opening {
  readonly colorScheme?: 'light' | 'dark';
  readonly width?: number;
  /** True by default. With false, the page opens without running its scripts. */
  readonly javaScriptEnabled?: boolean;
  /** The part of the address after `#`. */
  readonly fragment?: string;
  /** Runs before the page's own scripts, also after a reload. */
  readonly initScript?: string;
}

export class Opener {
  private readonly folder = mkdtempSync(join(tmpdir(), 'watership-report-'));
  private readonly browser: Browser;
  private files = 0;

  constructor(browser: Browser) {
    this.browser = browser;
  }

  async open(html: string, opening: Opening = {}): Promise<Opened> {
    const { colorScheme = 'light', width = 1280, javaScriptEnabled = true, fragment = '' } = opening;
    const url = this.write(html);
    const context = await this.browser.newContext({
      offline: true,
      colorScheme,
      viewport: { width, height: 800 },
      javaScriptEnabled,
    });
    // A busy machine may be slow, so there is no time-out here. If an event never comes, the time-out of the test
    // ends the wait.
    context.setDefaultTimeout(0);
    const page = await context.newPage();
    const complaints: string[] = [];
    page.on('console', (message) => complaints.push(`console: ${message.text()}`));
    page.on('pageerror', (error) => complaints.push(`error: ${error.message}`));
    page.on('dialog', (dialog) => complaints.push(`dialog: ${dialog.message()}`));
    page.on('request', (request) => {
      // The page itself makes the scripts of workers, so they need no network.
      if (request.url().startsWith('blob:')) return;
      if (request.url().split('#', 1)[0] !== url && request.url() !== 'data:,')
        complaints.push(`request: ${request.url()}`);
    });
    await page.addInitScript(
      `addEventListener('securitypolicyviolation', (e) => console.error('CSP ' + e.violatedDirective))`,
    );
    if (opening.initScript !== undefined) await page.addInitScript(opening.initScript);
    await page.goto(fragment === '' ? url : `${url}#${fragment}`);
    return { page, complaints };
  }

  /** Writes a page to the disk and returns its address. */
  write(html: string): string {
    const file = join(this.folder, `report-${(this.files += 1)}.html`);
    writeFileSync(file, html);
    return pathToFileURL(file).href;
  }

  async close(): Promise<void> {
    await this.browser.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/**
 * The names of the page's elements, in order, without their text. If a name were read as markup, this list would
 * change.
 */
export const SKELETON = `[...document.querySelectorAll('*')].map((element) => element.tagName).join(' ')`;

/** Does something that changes the address within the page, and waits until the page has reacted. */
export async function answered(page: Page, act: () => Promise<unknown>): Promise<void> {
  await page.evaluate(`void (globalThis.answered = new Promise((done) => {
    addEventListener('hashchange', () => requestAnimationFrame(done), { once: true });
  }))`);
  await act();
  await page.evaluate('answered');
}

/**
 * Follows a link within the page, and waits until the page has reacted. The fragment must differ from the present one.
 */
export async function follow(page: Page, fragment: string): Promise<void> {
  await answered(page, async () => page.evaluate(`location.hash = ${JSON.stringify(fragment)}`));
}

/** The part of the address after `#`, read in the page, because `page.url()` changes a moment later. */
export async function readFragment(page: Page): Promise<string> {
  return page.evaluate('location.hash');
}

/** Waits until the page shows the trace of this message, which happens a moment after the address has changed. */
export async function waitForLife(page: Page, id: string): Promise<void> {
  await page.locator('.life-of', { hasText: new RegExp(`^Trace of ${id}$`) }).waitFor();
}

/** Clicks "Copy picture". Returns the SVG that it drew, and throws unless the clipboard then has a PNG. */
export async function copyPicture(page: Page): Promise<string> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate(
    'void (Image = class extends Image { constructor() { super(); globalThis.drawn = this; } })',
  );
  await page.getByRole('button', { name: 'Copy picture' }).click();
  await page.locator('#copy-image', { hasNotText: 'Copy picture' }).waitFor();
  await page.evaluate(`navigator.clipboard.read().then(([item]) => item.getType('image/png'))`);
  return decodeURIComponent(await page.evaluate('drawn.src'));
}
