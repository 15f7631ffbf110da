/** Volumes of the pods: a network volume is on one worker node at a time (KB-8, KB-28). */
import { rulesByName, type Rule } from '../catalog/rules/registry.ts';
import type { Pod } from './objects.ts';
import type { VolumeKind } from './stateful-set.ts';

const { KB_8 } = rulesByName;

/** Time to take a network volume off one worker node and mount it on another. */
const MOVE_US = 10_000_000;
/** Time after which a volume is taken off a worker node that does not answer. */
const FORCED_US = 360_000_000;

interface VolumeAttachment {
  readonly machine: string;
  readonly podUid: number;
  /** False once the worker node has let go of the volume. */
  isInUse: boolean;
}

export class Volumes {
  private readonly mounts = new Map<string, VolumeAttachment>();
  /** Pods whose next volume is empty. */
  private readonly lost = new Set<string>();

  constructor(
    private readonly kind: VolumeKind,
    /** Empties the data of a pod. */
    private readonly erase: (pod: string) => void,
    private readonly markRule: (rule: Rule) => void,
  ) {}

  /** Mounts the volume of a pod. Returns how long that takes. After a reboot, a pod finds the volume that it had. */
  mountUs(pod: Pod, machine: string): number {
    const { name, uid } = pod;
    const mount = this.mounts.get(name);
    const isMoved = mount !== undefined && mount.machine !== machine;
    const isNew =
      mount?.podUid !== uid && (this.lost.delete(name) || (this.kind === 'emptyDir' && mount !== undefined));
    this.markRule(KB_8);
    if (isNew) this.erase(name);
    this.mounted(pod, machine);
    if (!isMoved || isNew || this.kind !== 'network') return 0;
    return mount.isInUse ? FORCED_US + MOVE_US : MOVE_US;
  }

  /** The worker node that still uses the volume of a pod; null if the volume is free. */
  findUser(pod: string): string | null {
    const mount = this.mounts.get(pod);
    return mount?.isInUse === true ? mount.machine : null;
  }

  mounted({ name, uid }: Pod, machine: string): void {
    this.mounts.set(name, { machine, podUid: uid, isInUse: true });
  }

  /** The worker node has let go of the volume. */
  unmounted(pod: string, machine: string): void {
    const mount = this.mounts.get(pod);
    if (mount?.machine === machine) mount.isInUse = false;
  }

  /** The next pod of this name gets a new claim, and finds an empty volume. */
  deleteClaim(pod: string): void {
    this.lost.add(pod);
  }

  /** A worker node is gone for good, and the discs in it. */
  machineGone(machine: string): void {
    for (const [pod, mount] of this.mounts) {
      if (mount.machine !== machine) continue;
      mount.isInUse = false;
      if (this.kind === 'local') this.lost.add(pod);
    }
  }
}
