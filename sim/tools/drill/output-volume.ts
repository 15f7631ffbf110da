/** Measures how much output test messages cause, which a failover must not increase for good. */
import type { DrilledCluster } from './drilled-cluster.ts';
import { awaitWork, type Judged, NOTHING, type Shortfall, STABLE_MS } from './judge.ts';

/** Numbers of messages, by the ID of their output. */
type OutputCounts = ReadonlyMap<string, number>;

const BASELINE_SAMPLES = 5;
/** So many samples in a row have to exceed all those of the baseline. Output of varying size hardly ever does. */
const SURPLUS_SAMPLES = 12;

/** The most messages that one test message on each inlet causes without a fault. */
export async function learnVolume(limitMs: number, judged: Judged): Promise<OutputCounts> {
  const most = new Map<string, number>();
  if (judged.work.outputs.count === 0) return most;
  for (let nth = 0; nth < BASELINE_SAMPLES; nth += 1) {
    const { counts } = await takeSample(limitMs, judged);
    for (const [id, count] of counts) most.set(id, Math.max(count, most.get(id) ?? 0));
  }
  return most;
}

/** Resolves with null unless test messages keep causing more of one output than they did without a fault. */
export async function confirmVolume(limitMs: number, judged: Judged): Promise<Shortfall | null> {
  const { drilled, work } = judged;
  let suspects = work.outputs.named.flatMap(({ id }) => {
    const before = work.volume.get(id);
    return before === undefined ? [] : { id, before, now: Infinity };
  });
  for (let nth = 0; nth < SURPLUS_SAMPLES && suspects.length > 0; nth += 1) {
    const startMs = drilled.nowMs;
    const { counts, shortfall } = await takeSample(limitMs, judged);
    if (shortfall !== null) return shortfall;
    if (suspects.every(({ id, before }) => (counts.get(id) ?? 0) <= before)) return null;
    // What the application publishes in the same time without a test message comes from a timer or a backlog.
    const countUnprompted = startCounting(drilled);
    await drilled.wait(drilled.nowMs - startMs);
    const unprompted = countUnprompted();
    suspects = suspects.flatMap(({ id, before, now }) => {
      const caused = (counts.get(id) ?? 0) - (unprompted.get(id) ?? 0);
      return caused > before ? { id, before, now: Math.min(now, caused) } : [];
    });
  }
  const [surplus] = suspects;
  return surplus === undefined ? null : { setup: undefined, intake: null, outputs: [], surplus };
}

/** Sends one test message on each inlet, and counts the output until the application has settled down. */
async function takeSample(
  limitMs: number,
  judged: Judged,
): Promise<{ readonly counts: OutputCounts; readonly shortfall: Shortfall | null }> {
  const count = startCounting(judged.drilled);
  // Waiting for output would repeat the test messages.
  const work = { ...judged.work, publishes: false, outputs: NOTHING, mqttPublishers: 0 };
  const shortfall = await awaitWork(limitMs, { ...judged, work });
  await judged.drilled.wait(STABLE_MS);
  return { counts: count(), shortfall };
}

/** Returns a function that counts the output since this call. */
function startCounting({ outputCounts }: DrilledCluster): () => OutputCounts {
  const before = new Map(outputCounts);
  return () => new Map([...outputCounts].map(([id, count]) => [id, count - (before.get(id) ?? 0)]));
}
