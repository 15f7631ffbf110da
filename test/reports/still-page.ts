/** Tests for pages that can be read without their script. A suite calls the function below to add these tests. */
import { expect, test } from 'vitest';
import { type Opened, type Opener, type Opening, SKELETON } from '../../bench/shared/opened.ts';
import { UNREADABLE } from './unreadable.ts';
import { HARMLESS, HOSTILE } from './variants.ts';

/**
 * Adds the tests. `draw` makes the page of a sample in which `text` stands wherever a name can stand. `opener` is
 * null if the suite is skipped.
 */
export function keepsStill(opener: Opener | null, draw: (text: string) => string | Promise<string>): void {
  const open = async (text = '', opening: Opening = {}): Promise<Opened> =>
    opener!.open(await draw(text), opening);

  test('opens from disk without network or complaints, reads well and fits a phone, without a script too', async () => {
    const { page, complaints } = await open('', { javaScriptEnabled: false });
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      expect(await page.evaluate(UNREADABLE)).toEqual([]);
    }
    await page.setViewportSize({ width: 390, height: 800 });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    expect(complaints).toEqual([]);
    await page.context().close();
  });

  test('shows hostile names as names', async () => {
    const hostile = await open(HOSTILE);
    const skeleton = await hostile.page.evaluate(SKELETON);
    expect(hostile.complaints).toEqual([]);
    expect(await hostile.page.locator('main').textContent()).toContain(HOSTILE);
    const harmless = await open(HARMLESS);
    expect(skeleton).toBe(await harmless.page.evaluate(SKELETON));
  });
}
