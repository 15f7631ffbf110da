/** Schema of `nodes` as a StatefulSet. Keys have the names and forms of Kubernetes, so parts of a manifest fit. */
import * as z from 'zod';
import { isWritten, listSpreadWorkerNodes, listStartupProbes } from '../settings/alternatives.ts';
import { fact, setting, IN_MANIFEST, UNSET } from '../settings/setting.ts';
import { capacity, name, formatValue } from './values.ts';

const seconds = (least = 0) => z.int().min(least).meta({ title: 'seconds' });

const command = z
  .union([z.string(), z.array(z.string()).min(1, { error: 'the command is empty' })])
  .meta({ title: 'command line' });

const exec = z
  .union([
    command.transform((written) => ({ command: written })),
    z.strictObject({ command: command.describe('the command, as in a manifest') }),
  ])
  .meta({ title: 'command line' });

const hook = (description: string) =>
  z
    .union([exec, z.strictObject({ exec })])
    .nullable()
    .optional()
    .meta({ title: 'command line', description });

const ports: Readonly<Record<string, number>> = {
  amqp: 5672,
  amqps: 5671,
  epmd: 4369,
  dist: 25_672,
  management: 15_672,
  http: 15_672,
  stats: 15_672,
};

const port = z
  .union([z.int().min(1).max(65_535), z.enum(Object.keys(ports)).transform((name) => ports[name]!)])
  .meta({ title: 'port' });

const probe = z
  .strictObject({
    exec: fact(exec.optional().describe('a RabbitMQ CLI or `curl` command')),
    tcpSocket: fact(z.strictObject({ port }).optional().describe('a port that must accept a TCP connection')),
    httpGet: fact(
      z
        .strictObject({ path: z.string().default('/'), port: port.default(15_672) })
        .optional()
        .describe('an HTTP endpoint of the management plugin'),
    ),
    initialDelaySeconds: setting(seconds().default(0).describe('the delay before the first probe'), {
      ...IN_MANIFEST,
      applies: isWritten,
    }),
    periodSeconds: setting(seconds(1).default(10).describe('the interval between probes'), {
      ...IN_MANIFEST,
      applies: isWritten,
    }),
    timeoutSeconds: setting(seconds(1).default(1).describe('the time after which a probe fails'), {
      ...IN_MANIFEST,
      values: [],
      scale: 'up',
      applies: isWritten,
    }),
    failureThreshold: setting(
      z
        .int()
        .min(1)
        .default(3)
        .describe('the number of consecutive failures after which the probe has failed'),
      { ...IN_MANIFEST, applies: isWritten },
    ),
    successThreshold: fact(
      z
        .int()
        .min(1)
        .default(1)
        .describe('the number of consecutive successes after which the probe has passed'),
    ),
    terminationGracePeriodSeconds: fact(
      seconds(1)
        .optional()
        .describe('the grace period when this probe restarts the container; defaults to that of the pod'),
    ),
  })
  .refine(({ exec, tcpSocket, httpGet }) => [exec, tcpSocket, httpGet].filter(Boolean).length === 1, {
    error: 'a probe needs exactly one of exec, tcpSocket and httpGet',
  });

const version = (what: string) =>
  z
    .union([z.string(), z.number().transform(String)])
    .refine((text) => /^v?\d+(\.\d+){0,2}$/.test(text), {
      error: ({ input }) => `expected a version of ${what}, such as "2.21", not ${formatValue(input)}`,
    })
    .meta({ title: 'version' });

const podCount = z
  .union([z.int().min(0), z.string().regex(/^\d{1,3}%$/)])
  .meta({ title: 'number or percentage' });

const budget = z
  .strictObject({
    maxUnavailable: podCount.optional().describe('how many pods may be unavailable'),
    minAvailable: podCount.optional().describe('how many pods must remain available'),
    unhealthyPodEvictionPolicy: setting(
      z
        .enum(['IfHealthyBudget', 'AlwaysAllow'])
        .default('IfHealthyBudget')
        .describe('`AlwaysAllow` permits evicting pods that are not ready, regardless of the budget'),
      { ...IN_MANIFEST, values: ['AlwaysAllow'] },
    ),
  })
  .refine((given) => (given.maxUnavailable === undefined) !== (given.minAvailable === undefined), {
    error: 'a PodDisruptionBudget needs exactly one of maxUnavailable and minAvailable',
  });

const machineName = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,99}$/, {
  error: ({ input }) => `${formatValue(input)} is not a valid worker node name`,
});

const machines = z.union([
  z.array(machineName).min(1, { error: 'a StatefulSet needs at least one worker node' }),
  z.record(
    machineName,
    z.strictObject({ zone: name.optional().describe('the availability zone of the worker node') }).nullable(),
  ),
]);

const WITHOUT_EFFECT = 'accepted, but has no effect';

const computeResources = (ofMemory: string) =>
  z
    .strictObject({
      memory: setting(capacity.optional().describe(ofMemory), {
        ...IN_MANIFEST,
        cost: 'high',
        values: [],
        scale: 'up',
        advice: 'raise the memory limit of the pods to {value}',
      }),
      cpu: fact(z.union([z.string(), z.number()]).optional().describe(WITHOUT_EFFECT)),
    })
    .optional();

/** Keys that a later change of the manifest can have, too. */
const changeable = {
  replicas: setting(
    z.int().min(0).max(24).optional().meta({ description: 'the number of pods', default: '3' }),
    {
      ...IN_MANIFEST,
      cost: 'high',
      values: ({ scenario: { nodes } }) => (nodes.length < 3 ? [3] : []),
      advice: 'run {value} pods',
    },
  ),
  kubernetes: fact(
    version('Kubernetes').optional().meta({ description: 'the Kubernetes version', default: '1.33' }),
  ),
  operator: fact(
    version('the cluster operator')
      .optional()
      .describe(
        'the version of the RabbitMQ cluster operator, which supplies the defaults for the keys below',
      ),
  ),
  chart: fact(
    version('the Bitnami chart')
      .optional()
      .describe('the version of the Bitnami Helm chart, which supplies the defaults for the keys below'),
  ),
  image: fact(
    z
      .string()
      .optional()
      .describe(
        'the container image, whose tag is the version that a restarted pod runs; set the top-level `rabbitmq` to match',
      ),
  ),
  podManagementPolicy: setting(
    z.enum(['OrderedReady', 'Parallel']).optional().meta({
      description: 'with `OrderedReady`, a pod is created only when all pods before it are ready',
      default: 'OrderedReady',
    }),
    {
      ...IN_MANIFEST,
      cost: 'medium',
      values: ({ scenario }) => [
        scenario.statefulSet?.podManagementPolicy === 'Parallel' ? 'OrderedReady' : 'Parallel',
      ],
      drawback: { OrderedReady: 'after a full stop, the first pod has to become ready without its peers' },
    },
  ),
  minReadySeconds: setting(
    seconds()
      .optional()
      .meta({ description: 'how long a pod must be ready before the rollout moves on', default: '0' }),
    { ...IN_MANIFEST, values: [30] },
  ),
  updateStrategy: setting(
    z
      .strictObject({
        type: z.enum(['RollingUpdate', 'OnDelete']).default('RollingUpdate'),
        rollingUpdate: z
          .strictObject({
            partition: z.int().min(0).default(0),
            maxUnavailable: z.int().min(1).default(1),
          })
          .optional(),
      })
      .optional()
      .describe('how changes to the pod template are rolled out'),
    { ...IN_MANIFEST, values: [UNSET] },
  ),
  publishNotReadyAddresses: setting(
    z
      .boolean()
      .optional()
      .describe('whether the headless Service publishes DNS records for pods that are not ready'),
    { ...IN_MANIFEST, values: [true] },
  ),
  terminationGracePeriodSeconds: setting(
    seconds()
      .optional()
      .meta({ description: 'how long a container has to shut down before it is killed', default: '30' }),
    {
      ...IN_MANIFEST,
      // The catalog advises 600 s. A chart or the operator may already give more.
      values: ({ scenario: { statefulSet } }) =>
        (statefulSet?.template.terminationGracePeriodSeconds ?? 0) < 600 ? [600] : [UNSET],
      scale: 'up',
    },
  ),
  startupProbe: setting(
    probe
      .nullable()
      .optional()
      .describe('holds back the other probes until it passes; if it fails, the container is restarted'),
    { ...IN_MANIFEST, values: listStartupProbes, advice: "use the cluster operator's legacy startup probe" },
  ),
  readinessProbe: setting(
    probe.nullable().optional().describe('determines whether the Service routes clients to the pod'),
    {
      ...IN_MANIFEST,
      values: [{ tcpSocket: { port: 5672 } }],
      advice: 'let the readiness probe check only the AMQP port',
    },
  ),
  livenessProbe: setting(probe.nullable().optional().describe('if it fails, the container is restarted'), {
    ...IN_MANIFEST,
    values: [null],
    advice: 'remove the liveness probe',
  }),
  preStop: setting(hook('a hook that runs before the container is stopped'), {
    ...IN_MANIFEST,
    values: [UNSET, 'rabbitmq-upgrade await_online_quorum_plus_one -t 600 && rabbitmq-upgrade drain'],
    advice: { '*': 'let a preStop hook wait for quorum and drain the node' },
  }),
  postStart: setting(
    hook(
      'a hook that runs after the container starts; the pod is neither probed nor ready until it finishes',
    ),
    { ...IN_MANIFEST, values: [UNSET] },
  ),
  delayStartSeconds: setting(
    seconds()
      .optional()
      .describe(
        'how long a new pod waits before starting RabbitMQ; defaults to 30 with the cluster operator from 2.1, otherwise 0',
      ),
    { ...IN_MANIFEST, values: [0], applies: isWritten },
  ),
  forceBoot: setting(
    z
      .boolean()
      .optional()
      .describe(
        "the chart's `clustering.forceBoot`: runs `force_boot` before every start with existing data",
      ),
    {
      ...IN_MANIFEST,
      place: 'values.yaml',
      values: [false],
      applies: isWritten,
      write: () => 'clustering.forceBoot: false',
    },
  ),
  podDisruptionBudget: setting(
    budget.nullable().optional().describe('the PodDisruptionBudget, which limits evictions'),
    {
      ...IN_MANIFEST,
      values: [{ maxUnavailable: 1 }],
      advice: 'let a PodDisruptionBudget allow one unavailable pod',
    },
  ),
};

const volumeSize = {
  ...IN_MANIFEST,
  cost: 'high',
  values: [],
  scale: 'up',
  advice: 'give each pod a volume of {value}',
} as const;

export const statefulSet = z.strictObject({
  kind: fact(z.literal('StatefulSet').describe('runs the nodes as Kubernetes pods')),
  name: fact(
    z
      .string()
      .regex(/^[a-z]([a-z0-9-]{0,60}[a-z0-9])?$/, {
        error: ({ input }) => `${formatValue(input)} is not a valid StatefulSet name`,
      })
      .default('rabbitmq')
      .describe('pods are named `NAME-0`, `NAME-1` and so on; `via: NAME` connects through the Service'),
  ),
  ...changeable,
  volumes: setting(
    z
      .enum(['network', 'local', 'emptyDir'])
      .default('network')
      .describe(
        'the kind of storage: volumes follow the pod, stay on its worker node, or are deleted with the pod',
      ),
    {
      ...IN_MANIFEST,
      cost: 'high',
      values: ['network'],
      advice: 'keep the data on persistent volumes that follow the pod',
    },
  ),
  resources: z
    .strictObject({
      limits: computeResources(
        "the container's memory limit, which RabbitMQ only knows from `total_memory_available_override_value`. The cluster operator sets that value, and defaults to a limit of 2Gi",
      ).describe('the limits of the container'),
      requests: fact(computeResources(WITHOUT_EFFECT).describe('the requests of the container')),
    })
    .optional()
    .describe('the compute resources of the container, as in a manifest'),
  persistence: z
    .strictObject({
      storage: setting(
        capacity.optional().describe('the size of each volume; 10Gi with the cluster operator'),
        volumeSize,
      ),
      size: setting(capacity.optional().describe("the Helm chart's name for `storage`"), volumeSize),
    })
    .optional()
    .describe('the persistent volumes of the pods'),
  machines: setting(
    machines.optional().describe('the worker nodes and their zones; one per pod by default'),
    {
      ...IN_MANIFEST,
      cost: 'high',
      values: listSpreadWorkerNodes,
      advice: 'spread the worker nodes over three zones',
    },
  ),
  tolerationSeconds: setting(
    seconds().nullable().optional().meta({
      description:
        'how long pods stay on an unreachable worker node before they are evicted; `null` means forever',
      default: '300',
    }),
    { ...IN_MANIFEST, values: [30], advice: 'evict pods from an unreachable worker node after {value} s' },
  ),
  podAntiAffinity: setting(
    z
      .enum(['required', 'preferred'])
      .default('preferred')
      .describe('with `required`, no two pods share a worker node'),
    { ...IN_MANIFEST, values: ['required'], advice: 'require pod anti-affinity' },
  ),
});

export const statefulSetChange = z.strictObject(changeable);
