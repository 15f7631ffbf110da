/** Probes that fail on a healthy node, in conditions that a run does not have or the model does not simulate. */
import { predictProbe } from '../../../scenario/predictions/probes.ts';
import { type DataMap, toMap } from '../../../scenario/text/document.ts';
import { findPodRelease } from '../../../scenario/series.ts';
import { toText } from '../cluster/scenario-data.ts';
import { createRisk, type RuleCheck } from '../rule.ts';
import { toLocation } from '../../readers/project/project-files.ts';

const PROBE_EFFECTS = {
  startup: 'a starting pod is killed',
  readiness: 'healthy pods leave the Service',
  liveness: 'healthy pods are restarted',
};

/** The ports that are open in the usual images, unless one of these keys of rabbitmq.conf moves or closes them. */
const DEFAULT_PORTS: ReadonlyMap<number, RegExp | null> = new Map([
  [4_369, null],
  [25_672, null],
  [5_672, /^listeners\.tcp\b/],
  [15_672, /^management\.(?:tcp|listener)\.port$/],
  [15_692, /^prometheus\.tcp\.port$/],
]);

/** A busy node can be unresponsive for a few seconds, and one with long queues boots for minutes. */
const PATIENCE_SECONDS_MIN = { liveness: 10, startup: 120 };

const FLAWS = {
  peers: ['probe_depends_on_peers', 'One failed node can then take the remaining ones out of service.'],
  alarm: [
    'probe_fails_in_alarm',
    'A restart does not drain the queues, and it disconnects the consumers that would.',
  ],
  port: [
    'probe_without_listener',
    'Unless a plugin opens that port, the pods either never become ready or keep restarting.',
  ],
  stall: ['impatient_probe', 'A busy node can be unresponsive for a few seconds.'],
  boot: ['impatient_probe', 'Each restart begins the recovery again.'],
} as const;

export const checkProbes: RuleCheck = (cluster) => {
  const { pods, scenario, model, deployment } = cluster;
  const release = findPodRelease({ ...scenario, statefulSet: pods?.set });
  return (['startup', 'readiness', 'liveness'] as const).flatMap((role) => {
    const probe = pods?.set.template[`${role}Probe`];
    if (!probe) return [];
    const { failsWithAlarm, dependsOnPeers, ports, failsAfterSeconds, passesEarly } = predictProbe(
      probe,
      release,
    );
    const effect = PROBE_EFFECTS[role];
    const closedPort = ports.find(
      (port) => scenario !== null && !hasListener(port, toMap(model?.written['config'])),
    );
    const stallSeconds = (probe.failureThreshold - 1) * probe.periodSeconds + probe.timeoutSeconds;
    const flaws = {
      peers:
        dependsOnPeers &&
        pods.set.replicas > 1 &&
        `depends on other nodes, so ${effect} while another node is down`,
      // For readiness, this is among the weaknesses of the pods.
      alarm: failsWithAlarm && role !== 'readiness' && `fails during a memory or disk alarm, so ${effect}`,
      port:
        closedPort !== undefined && `uses port ${closedPort}, for which the scenario configures no listener`,
      stall:
        role === 'liveness' &&
        stallSeconds < PATIENCE_SECONDS_MIN.liveness &&
        `can restart a pod that is unresponsive for only ${stallSeconds} s`,
      boot:
        role === 'startup' &&
        passesEarly === false &&
        failsAfterSeconds < PATIENCE_SECONDS_MIN.startup &&
        `kills a pod that needs more than ${failsAfterSeconds} s to boot, for example to recover long queues`,
    };
    const written = deployment?.scenario?.set?.keys.find(({ key }) => key === `${role}Probe`)?.part;
    return Object.entries(FLAWS).flatMap(([flaw, [kind, message]]) => {
      const text = flaws[flaw as keyof typeof FLAWS];
      if (text === false) return [];
      const title = `The ${role} probe ${text}`;
      return createRisk({
        kind,
        key: `${role}Probe`,
        title,
        message,
        location: written
          ? toLocation(written.place)
          : (model?.locate('nodes', `${role}Probe`) ?? cluster.location),
        detail: { storedAs: [{ kind: `${role}_probe_${flaw}`, text: title }] },
      });
    });
  });
};

function hasListener(port: number, config: DataMap): boolean {
  const keys = Object.keys(config).filter((key) => /\blisteners\.|\.port$/.test(key));
  if (keys.some((key) => Number(toText(config[key]).split(':').at(-1)) === port)) return true;
  return DEFAULT_PORTS.has(port) && !keys.some((key) => DEFAULT_PORTS.get(port)?.test(key));
}
