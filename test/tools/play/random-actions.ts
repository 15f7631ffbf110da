/** Random actions of a reader in the page of the playground. */
import type { Locator, Page } from 'playwright-core';

/** Returns an integer from 0 to `limit` - 1. */
export type Below = (limit: number) => number;

interface ReaderAction {
  /** The action is offered if this matches, and is performed on one of the matches. */
  readonly selector: string;
  readonly perform: (target: Locator, below: Below) => Promise<unknown>;
}

const ACTIONS_MAX = 6;
const FAULT_KEYS = ['ArrowLeft', 'ArrowRight', 'PageUp', 'PageDown', 'Delete'];
const START_OVER = '[data-part=restart][aria-disabled=false]';
/** Undo of an untouched scenario would lead to the previous sequence. */
const UNDO = `.changes:has(${START_OVER}) [data-part=undo]`;
const REDO = '[data-part=redo][aria-disabled=false]';
const REMOVE = '[data-part=removeFault][aria-disabled=false]';
const SETTING = '.choices [aria-pressed=false]';

async function click(target: Locator): Promise<void> {
  await target.click();
}

/** Drags from a point of the target, given as a share of its width. */
export async function drag(target: Locator, fromShare: number, byPx: number): Promise<void> {
  // A scroll to the edge of the window could leave the target under the headline.
  await target.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  const { x, y, width, height } = (await target.boundingBox())!;
  const { mouse } = target.page();
  await mouse.move(x + width * fromShare, y + height / 2);
  await mouse.down();
  await mouse.move(x + width * fromShare + byPx, y + height / 2, { steps: 2 });
  await mouse.up();
}

async function pick(targets: Locator, below: Below): Promise<Locator> {
  return targets.nth(below(await targets.count()));
}

async function chooseOption(menu: Locator, below: Below): Promise<void> {
  const option = await pick(menu.locator('option:enabled:not([value=""])'), below);
  await menu.selectOption(await option.getAttribute('value'));
}

async function addFault(button: Locator, below: Below): Promise<void> {
  const menu = button.page().locator('.menu');
  await button.click();
  await chooseOption(menu.getByLabel('Node', { exact: true }), below);
  await (await pick(menu.locator('button:visible'), below)).click();
}

async function typeComment(editor: Locator, below: Below): Promise<void> {
  await editor.press('Control+Home');
  await editor.page().keyboard.insertText(`# Note ${below(9)}\n`);
}

async function typeSeed(field: Locator, below: Below): Promise<void> {
  await field.fill(String(1 + below(50)));
  await field.press('Enter');
}

async function chooseSetting(button: Locator): Promise<void> {
  const id = await button.getAttribute('id');
  const page = button.page();
  await button.click();
  await settle(page);
  // A control that is still offered must show the choice as the present one, or say why not.
  if (
    (await page.locator(`[id="${id}"][aria-pressed=false]`).count()) > 0 &&
    (await page.locator('.notice').innerText()) === ''
  )
    throw new Error(`the click on ${id} had no effect`);
}

const ACTIONS: Readonly<Record<string, ReaderAction>> = {
  'choose a configuration': { selector: '[data-part=cell]:visible', perform: chooseOption },
  'choose a setting': { selector: SETTING, perform: chooseSetting },
  'type a seed': { selector: '[data-part=seed]', perform: typeSeed },
  'click a seed': { selector: '[data-seed]', perform: click },
  'type a comment': { selector: '.cm-content', perform: typeComment },
  'add a fault': { selector: '[data-part=addFault]', perform: addFault },
  'select a fault': { selector: '[data-part=fault]:has([value="0"])', perform: chooseOption },
  'remove the selected fault': { selector: REMOVE, perform: click },
  'press a key on a fault': {
    selector: '.hold',
    perform: (hold, below) => hold.press(`${below(3) === 0 ? 'Shift+' : ''}${FAULT_KEYS[below(5)]}`),
  },
  'drag a fault or its end': {
    selector: '.hold, .hold-end',
    perform: (hold, below) => drag(hold, 0.5, below(160) - 60),
  },
  'click the map': { selector: '[data-cell]', perform: click },
  zoom: {
    selector: '.row-nodes .plot',
    perform: (plot, below) => drag(plot, (1 + below(7)) / 10, 40 + below(100)),
  },
  undo: { selector: UNDO, perform: click },
  redo: { selector: REDO, perform: click },
  'start over': { selector: START_OVER, perform: click },
};

/** Clicks a button or presses a key on a fault at once, while the page may still show an older outcome. */
async function actInHaste(page: Page, below: Below): Promise<string> {
  const selectors = [SETTING, UNDO, REDO, REMOVE, '.hold', '.hold', '[data-cell]', '[data-seed]'];
  const [selector, nth, key] = [selectors[below(selectors.length)], below(1_000), FAULT_KEYS[below(5)]];
  await page.evaluate(`(() => {
    const targets = document.querySelectorAll('${selector}');
    const target = targets[${nth} % targets.length];
    if (target?.matches('.hold')) target.dispatchEvent(new KeyboardEvent('keydown', { key: '${key}' }));
    else target?.click();
  })()`);
  return `in haste: ${selector}`;
}

/** Waits until the page has drawn everything for its state. Resolves to false if the scenario has an error. */
export async function settle(page: Page): Promise<boolean> {
  return page.evaluate(`new Promise((resolve) => {
    const check = () => {
      if (document.querySelector('.counts[aria-busy=false]') === null) return;
      observer.disconnect();
      resolve(document.querySelector('.wrong').hidden);
    };
    const observer = new MutationObserver(check);
    observer.observe(document, { subtree: true, attributeFilter: ['aria-busy'] });
    check();
  })`);
}

/** Performs a sequence, and tells `note` of each action. Throws if the page shows an error. */
export async function playRandomly(page: Page, below: Below, note: (action: string) => void): Promise<void> {
  const actions = Object.entries(ACTIONS);
  for (let left = 1 + below(ACTIONS_MAX); left > 0;) {
    const [name, { selector, perform }] = actions[below(actions.length)]!;
    const targets = page.locator(selector);
    if ((await targets.count()) === 0) continue;
    left -= 1;
    note(name);
    await perform(await pick(targets, below), below);
    while (below(3) === 0) note(await actInHaste(page, below));
    if (!(await settle(page)))
      throw new Error(`${name} led to an error: ${await page.locator('.wrong').innerText()}`);
  }
}
