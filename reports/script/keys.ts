/** Keys for the whole report: digits switch tabs, and `?` lists all keys. */
import { html } from '../page/markup.ts';
import { element, fill } from './dom.ts';

const KEYS: readonly (readonly [keys: string, what: string])[] = [
  ['1 to 5', 'Switch tabs'],
  ['Space', 'On the time slider: play or pause the replay'],
  ['← →', 'Move the time slider, or pan a zoomed chart'],
  ['+ − 0', 'In a chart: zoom in, zoom out, or reset the zoom'],
  ['↑ ↓', 'In the trace of a message: select the previous or the next step'],
  ['Esc', 'Close this list'],
];

/** `isListening` is false while the page shows the playground instead of the report. */
export function listenForKeys(isListening: () => boolean): void {
  const list = element('dialog', { class: 'keys', 'aria-label': 'Keyboard shortcuts' });
  fill(
    list,
    html`<dl>
      ${KEYS.map(
        ([keys, what]) =>
          html`<dt><kbd>${keys}</kbd></dt>
            <dd>${what}</dd>`,
      )}
    </dl>`,
  );
  list.addEventListener('click', () => list.close());
  document.body.append(list);
  addEventListener('keydown', (event) => {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    if (ctrlKey || metaKey || altKey || !isListening()) return;
    if (target instanceof Element && target.closest('input, select, textarea') !== null) return;
    if (key === '?') {
      if (list.open) list.close();
      else list.showModal();
      return;
    }
    const views = document.querySelectorAll<HTMLElement>('.page-bar nav a');
    // The charts take "0" for the whole run.
    if (/^[1-9]$/.test(key) && document.querySelector('dialog[open]') === null)
      views[Number(key) - 1]?.click();
  });
}
