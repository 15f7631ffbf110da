/** Keys of a StatefulSet as a scenario has them, after the schema has read them. Most of them can be left out. */

export interface WrittenProbe {
  readonly exec?: WrittenCommand;
  readonly tcpSocket?: { readonly port: number };
  readonly httpGet?: { readonly path: string; readonly port: number };
  readonly initialDelaySeconds: number;
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly failureThreshold: number;
  readonly successThreshold: number;
  readonly terminationGracePeriodSeconds?: number;
}

interface WrittenCommand {
  readonly command: string | readonly string[];
}

export type WrittenHook = WrittenCommand | { readonly exec: WrittenCommand };

/** Keys that a later change of the manifest can have, too. */
export interface WrittenSetChange {
  readonly replicas?: number;
  readonly kubernetes?: string;
  readonly operator?: string;
  readonly chart?: string;
  readonly image?: string;
  readonly podManagementPolicy?: 'OrderedReady' | 'Parallel';
  readonly minReadySeconds?: number;
  readonly updateStrategy?: {
    readonly type: 'RollingUpdate' | 'OnDelete';
    readonly rollingUpdate?: { readonly partition: number; readonly maxUnavailable: number };
  };
  readonly publishNotReadyAddresses?: boolean;
  readonly terminationGracePeriodSeconds?: number;
  readonly startupProbe?: WrittenProbe | null;
  readonly readinessProbe?: WrittenProbe | null;
  readonly livenessProbe?: WrittenProbe | null;
  readonly preStop?: WrittenHook | null;
  readonly postStart?: WrittenHook | null;
  readonly delayStartSeconds?: number;
  readonly forceBoot?: boolean;
  readonly podDisruptionBudget?: {
    readonly maxUnavailable?: number | string;
    readonly minAvailable?: number | string;
    readonly unhealthyPodEvictionPolicy: 'IfHealthyBudget' | 'AlwaysAllow';
  } | null;
}

export interface WrittenStatefulSet extends WrittenSetChange {
  readonly kind: 'StatefulSet';
  readonly name: string;
  readonly volumes: 'network' | 'local' | 'emptyDir';
  readonly resources?: { readonly limits?: { readonly memory?: number } };
  readonly persistence?: { readonly storage?: number; readonly size?: number };
  readonly machines?: readonly string[] | Readonly<Record<string, { readonly zone?: string } | null>>;
  readonly tolerationSeconds?: number | null;
  readonly podAntiAffinity: 'required' | 'preferred';
}

/** Keys of a manifest that belong to the template of the pods. `kubectl rollout undo` changes them. */
export const templateKeys = [
  'image',
  'terminationGracePeriodSeconds',
  'startupProbe',
  'readinessProbe',
  'livenessProbe',
  'preStop',
  'postStart',
  'delayStartSeconds',
  'forceBoot',
] as const satisfies readonly (keyof WrittenSetChange)[];
