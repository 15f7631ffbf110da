/**
 * `npm run bench -- kubernetes [NAME ...]` repeats experiments with the real controllers of Kubernetes, and writes what
 * they do with the pods into `test/kubernetes/recorded.json`. It needs `etcd`, `kube-apiserver`,
 * `kube-controller-manager` and `kube-scheduler`: Debian has etcd-server, conda-forge has kubernetes-server.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { argv, stdout } from 'node:process';
import { ControlPlane } from './control-plane.ts';
import { kubernetesExperiments } from './experiments.ts';
import { Machines, type RecordedPodEvent } from './machines.ts';

const WRITTEN = 'test/kubernetes/recorded.json';
const AT_A_TIME = 8;

interface Recordings {
  readonly version: string;
  readonly experiments: Readonly<Record<string, readonly RecordedPodEvent[]>>;
}

const wanted = argv.slice(2);
const names = Object.keys(kubernetesExperiments).filter(
  (name) => wanted.length === 0 || wanted.includes(name),
);
// The longest experiments come first, so that the others fit beside them.
const waiting = names.toSorted(
  (a, b) => kubernetesExperiments[b]!.seconds - kubernetesExperiments[a]!.seconds,
);
const recorded = new Map<string, readonly RecordedPodEvent[]>();

const folder = mkdtempSync(path.join(tmpdir(), 'watership-kubernetes-'));
const plane = new ControlPlane(folder);
try {
  await plane.start();
  const work = async () => {
    for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
      recorded.set(name, await new Machines(plane, name, kubernetesExperiments[name]!).record());
      stdout.write(`${name}\n`);
    }
  };
  await Promise.all(Array.from({ length: AT_A_TIME }, work));
} finally {
  await plane.stop();
}
rmSync(folder, { recursive: true });

const before = existsSync(WRITTEN)
  ? (JSON.parse(readFileSync(WRITTEN, 'utf8')) as Recordings).experiments
  : {};
const experiments = Object.fromEntries(
  Object.keys(kubernetesExperiments).flatMap((name) => {
    const events = recorded.get(name) ?? before[name];
    return events === undefined ? [] : [[name, events]];
  }),
);

/** A line for each event, so that a changed recording reads well as a difference. */
const written = Object.entries(experiments).map(
  ([name, events]) =>
    `    ${JSON.stringify(name)}: [\n${events.map((event) => `      ${JSON.stringify(event)}`).join(',\n')}\n    ]`,
);
writeFileSync(
  WRITTEN,
  `{\n  "version": ${JSON.stringify(plane.version())},\n  "experiments": {\n${written.join(',\n')}\n  }\n}\n`,
);
stdout.write(`Written to ${WRITTEN}\n`);
