/** Workers in this process whose messages are copied, as between real processes. */
import { getDefaultHost, type FeatureHost } from '../../sim/runner/host.ts';
import { toErrorReply, type WorkerReply } from '../../sim/runner/job.ts';
import { runProbe } from '../../sim/runner/probe.ts';
import type { StartWorker } from '../../sim/runner/worker.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { simulate } from '../simulation.ts';

const context = {
  nowMs: () => 0,
  checkpoint: () => Promise.resolve(),
  onProgress: () => undefined,
  interruptibly: async <Result>(work: () => Result) => work(),
};

export function hostWithWorkers(atOnce: number): {
  host: FeatureHost;
  counts: { started: number; killed: number };
} {
  const counts = { started: 0, killed: 0 };
  const start: StartWorker = (listener) => {
    counts.started += 1;
    let current: Scenario;
    let queue = Promise.resolve().then(() => listener.onReply({ kind: 'ready' }));
    return {
      send: (sent) => {
        const request = structuredClone(sent);
        if (request.kind === 'scenario') return void (current = request.scenario);
        const scenario = current;
        const perform = async (): Promise<WorkerReply> => {
          if (request.probe)
            return { kind: 'measured', output: await runProbe(request.probe, scenario, simulate, context) };
          const { report: _, history: __, ...run } = simulate(scenario, { seed: request.seed });
          return { kind: 'ended', run };
        };
        queue = queue
          .then(perform)
          .catch(toErrorReply)
          .then((reply) => listener.onReply(structuredClone(reply)));
      },
      kill: () => void (counts.killed += 1),
    };
  };
  return { host: { ...getDefaultHost(), workers: { start, atOnce } }, counts };
}
