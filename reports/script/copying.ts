/**
 * Copies text and pictures to the clipboard. Browsers allow this on pages from a disk or by https, but not by plain
 * http.
 */
import { inlineColours } from '../picture/colours.ts';
import { button, element } from './dom.ts';

/** Copies the text. Resolves to true if the text is in the clipboard. */
async function copyText(text: string): Promise<boolean> {
  try {
    // The clipboard is undefined on pages that came by plain http.
    const clipboard = navigator.clipboard as Clipboard | undefined;
    await clipboard?.writeText(text);
    return clipboard !== undefined;
  } catch {
    return false;
  }
}

/** Copies an SVG as PNG, in the reader's colour scheme. Resolves to false if the browser does not allow it. */
async function copyPicture(svg: string): Promise<boolean> {
  const scheme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(inlineColours(svg, scheme))}`;
  try {
    await image.decode();
    const canvas = element('canvas', { width: image.width * 2, height: image.height * 2 });
    canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
    const png = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png! })]);
    return true;
  } catch {
    return false;
  }
}

/** The button says whether it has copied something until the reader leaves it. */
function copyOnClick(copy: HTMLElement, act: () => Promise<boolean>): void {
  const label = copy.textContent;
  const rest = (): void => {
    copy.textContent = label;
  };
  copy.addEventListener('pointerleave', rest);
  copy.addEventListener('blur', rest);
  copy.addEventListener('click', () => {
    void act().then((isCopied) => (copy.textContent = isCopied ? 'Copied' : 'Not allowed'));
  });
}

/** Adds a button beside the headline that copies the SVG of `draw`. */
export function addPictureButton(draw: () => string): void {
  addHeadlineButton('copy-image', 'Copy picture', () => copyPicture(draw()));
}

export function createPictureButton(label: string, draw: () => string): HTMLElement {
  const copy = element('button', { type: 'button' }, label);
  copyOnClick(copy, () => copyPicture(draw()));
  return copy;
}

export function addAnswerButton(answer: string): void {
  addHeadlineButton('copy-answer', 'Copy the answer', () => copyText(answer));
}

function addHeadlineButton(id: string, label: string, act: () => Promise<boolean>): void {
  const copy = element('button', { type: 'button', id }, label);
  copyOnClick(copy, act);
  document.querySelector('.say > h1')!.before(copy);
}

/** Adds a button that copies the text of `source`, or selects it if the page may not copy. */
export function addCopyButton(source: HTMLElement): void {
  const copy = button(
    () => {
      getSelection()?.selectAllChildren(source);
      void copyText(source.textContent).then(
        (isCopied) => (copy.textContent = isCopied ? 'Copied' : 'Selected'),
      );
    },
    { class: 'copy' },
    'Copy',
  );
  const line = source.closest('dd');
  if (line === null) source.before(copy);
  else line.append(copy);
}

/** Adds a button to the bar of the page that copies its address. */
export function addLinkButton(): void {
  const copy = element('button', { type: 'button', id: 'copy-link' }, 'Copy link');
  copyLinkOnClick(copy, () => Promise.resolve());
  document.querySelector('.page-bar')!.append(copy);
}

/**
 * Makes a button copy the address, once `updateAddress` has resolved. The button says so until the reader does
 * anything else, which may change the address.
 */
export function copyLinkOnClick(copy: HTMLElement, updateAddress: () => Promise<void>): void {
  const label = copy.textContent;
  const rest = ({ target, type }: Event): void => {
    // Another label under a pressed pointer could move the button away from it.
    if (target !== copy || type !== 'pointerdown') copy.textContent = label;
  };
  for (const type of ['pointerdown', 'keydown', 'input', 'popstate'])
    addEventListener(type, rest, { capture: true });
  copy.addEventListener('click', () => {
    void updateAddress()
      .then(copyAddress)
      .then((outcome) => (copy.textContent = outcome));
  });
}

/** Resolves to what the button should then say. */
async function copyAddress(): Promise<string> {
  if (!(await copyText(location.href))) return 'Copy the URL instead';
  const isLocal =
    location.protocol === 'file:' || ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
  return isLocal ? 'Copied (works only on this computer)' : 'Copied';
}
