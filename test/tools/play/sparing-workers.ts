/**
 * Refuses the questions that only prepare for later: previews, fixes and the runs that warm an engine up. They would
 * take hundreds of runs after each action. A worker starts with its first other question. A test can ask for some of
 * them with `globalThis.isWanted`.
 */
export const SPARING_WORKERS = `{
  const RealWorker = Worker;
  globalThis.Worker = class extends EventTarget {
    constructor(url) { super(); this.url = url; }
    terminate() { this.real?.terminate(); }
    reply(data) { this.dispatchEvent(new MessageEvent('message', { data })); }
    postMessage({ id, question }) {
      const { ask, number } = question;
      const prepares = ask === 'summary' || ask === 'remedies' || (ask === 'run' && (number < 0 || number === this.lastRun));
      if (prepares && !globalThis.isWanted?.(question))
        return queueMicrotask(() => this.reply({ id, answer: { kind: 'refused', problems: [] } }));
      if (ask === 'run') this.lastRun = number;
      this.real ??= Object.assign(new RealWorker(this.url), { onmessage: ({ data }) => this.reply(data) });
      this.real.postMessage({ id, question });
    }
  };
}`;
