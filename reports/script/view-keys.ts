/** Keeps the view of a page of several runs in its address, as in `#run=2&cell=5`. */
import { parsePlace } from '../trace/place.ts';

type ViewKey = 'run' | 'zoom' | 'cell' | 'cell_zoom';

function readKeys(): ReadonlyMap<string, string> {
  return parsePlace(location.hash.slice(1)).more;
}

export function readViewKey(key: ViewKey): string | undefined {
  return readKeys().get(key);
}

/** Calls `show` with the value of a key, now and whenever a link leads to an address that has it. */
export function followViewKey(key: ViewKey, show: (value: string) => void): void {
  const follow = (): void => {
    const value = readViewKey(key);
    if (value !== undefined) show(value);
  };
  follow();
  addEventListener('hashchange', follow);
}

/** Null removes the key. */
export function writeViewKey(key: ViewKey, value: string | number | null): void {
  const keys = new Map([...readKeys(), [key, String(value)]]);
  if (value === null) keys.delete(key);
  const parts = Array.from(keys, ([name, text]) => `${name}=${encodeURIComponent(text)}`);
  history.replaceState(null, '', `#${parts.join('&')}`);
}
