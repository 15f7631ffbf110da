/** What the parts of a consumer need from its process and its connection. */
import type { EventHandle } from '../kernel/virtual-clock.ts';
import type { RecordNumber } from '../kernel/record-values.ts';
import type { WorkloadId } from '../world/records/names.ts';
import type { CitedSettings } from '../world/records/reasons.ts';
import type { Lane } from './lane.ts';
import type { Library } from './library.ts';
import type { SettlerOwner } from './settler.ts';

export interface ConsumerHost extends SettlerOwner {
  readonly name: string;
  readonly workloadId: WorkloadId;
  readonly library: Library;
  isLive(): boolean;
  after(delayUs: number, action: () => void): EventHandle;
  findCitation(behaviour: string): CitedSettings;
  /** Starts as many handlers of this lane as can run. */
  dispatch(lane: Lane): void;
  /** Keeps the library from running for this long, until `setBusy` ends it. */
  blockHeartbeats(durationUs: number): void;
  setBusy(isBusy: boolean): void;
  exit(reason: string, settings: CitedSettings, because: RecordNumber): void;
  crash(text: string, because: RecordNumber): void;
}
