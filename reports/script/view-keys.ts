/** Keeps the view of a page of several runs in its address, as in `#run=2&cell=5`. */
import { parsePlace } from '../trace/place.ts';

type ViewKey = 'run' | 'zoom' | 'cell';

function readKeys(): ReadonlyMap<string, string> {
  return parsePlace(location.hash.slice(1)).more;
}

/** Calls `show` with the value of a key, now and whenever a link leads to an address that has it. */
export function followViewKey(key: ViewKey, show: (value: string) => void): void {
  const follow = (): void => {
    const value = readKeys().get(key);
    if (value !== undefined) show(value);
  };
  follow();
  addEventListener('hashchange', follow);
}

export function writeViewKey(key: ViewKey, value: string | number): void {
  const keys = new Map([...readKeys(), [key, String(value)]]);
  const parts = Array.from(keys, ([name, text]) => `${name}=${encodeURIComponent(text)}`);
  history.replaceState(null, '', `#${parts.join('&')}`);
}
