/** Keeps the state in the address of the page, so that reloading, Back and Forward restore it. */
import { encodeLink } from '../state/link.ts';
import type { PlayState } from '../state/state.ts';

/** Browsers ignore or refuse changes of the address that come more often than this for a while. */
const INTERVAL_MS = 300;

export class PlayAddress {
  private unwritten: { readonly state: PlayState; readonly isNewEntry: boolean } | null = null;
  private writing = Promise.resolve();
  private pause: ReturnType<typeof setTimeout> | null = null;

  constructor() {
    // A state that waits must not overwrite the entry to which Back has led.
    addEventListener('popstate', () => (this.unwritten = null));
  }

  /** Writes the state now, or after the interval. `isNewEntry`: Back is to lead to the present address. */
  keep(state: PlayState, isNewEntry: boolean): void {
    this.unwritten = { state, isNewEntry: isNewEntry || this.unwritten?.isNewEntry === true };
    if (this.pause === null) void this.flush();
  }

  /** Resolves when the address has the latest state. */
  flush(): Promise<void> {
    if (this.pause !== null) clearTimeout(this.pause);
    this.pause = setTimeout(() => {
      this.pause = null;
      if (this.unwritten !== null) void this.flush();
    }, INTERVAL_MS);
    return (this.writing = this.writing.then(() => this.write()));
  }

  private async write(): Promise<void> {
    const { unwritten } = this;
    if (unwritten === null) return;
    this.unwritten = null;
    const left = location.hash;
    const fragment = `#${await encodeLink(unwritten.state)}`;
    if (location.hash !== left || fragment === left) return;
    if (unwritten.isNewEntry) history.pushState(null, '', fragment);
    else history.replaceState(null, '', fragment);
  }
}
