/** Lists and enables feature flags. A flag is enabled on all nodes of a cluster (U-21). */
import { rulesByName } from '../../catalog/rules/registry.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import { listFeatureFlags, KHEPRI, knows, getFlagStability } from '../../catalog/versions/feature-flags.ts';
import { ApplicationCommands } from './application-commands.ts';
import { hasMirrorPolicy, listRunningPeers } from './boot-gate.ts';
import { MovingStore } from './moving-store.ts';
import type { FlagRow } from './node-commands.ts';
import { TaskProcess } from '../../world/erlang/task-process.ts';

const { U_21, U_25 } = rulesByName;

/** The measured time for enabling flags, without the start of the tool: some tenths of a second. */
const ENABLING_US = 250_000;

export class RabbitFeatureFlags extends ApplicationCommands {
  list(): readonly FlagRow[] {
    const { flags, settings } = this.node;
    const others = listRunningPeers(this.node);
    const decideState = (name: string): FlagRow['state'] => {
      if (flags.has(name)) return 'enabled';
      return others.every((other) => knows(other.settings.version, name)) ? 'disabled' : 'unsupported';
    };
    return listFeatureFlags(settings.version).map((flag) => ({
      name: flag.name,
      state: decideState(flag.name),
      stability: getFlagStability(flag, settings.version),
    }));
  }

  /** Enables one flag, or with `all` every stable one. `optIn` allows experimental ones. `done` gets the error. */
  enable(name: string, optIn: boolean, done: (error: string | null) => void): void {
    const { node } = this;
    const { vm } = node;
    const { database } = node.application!.context;
    vm!.markRule(U_21);
    const rows = this.list().filter((row) =>
      name === 'all' ? row.stability !== 'experimental' && row.state !== 'unsupported' : row.name === name,
    );
    const isNew = (flag: string): boolean =>
      rows.some((row) => row.name === flag && row.state === 'disabled');
    if (database.runningNodes().length < database.members().length) done('missing_clustered_nodes');
    else if (rows.length === 0 || rows.some(({ state }) => state === 'unsupported')) done('unsupported');
    else if (!optIn && rows.some(({ stability }) => stability === 'experimental'))
      done(`Feature flag ${name} is experimental. If you understand the risk, use --opt-in to enable it.`);
    else
      vm!.simulation.after(ENABLING_US, Priority.world, () => {
        for (const member of [node, ...listRunningPeers(node)])
          for (const row of rows) if (row.name !== KHEPRI) member.flags.add(row.name);
        if (isNew(KHEPRI)) this.moveToKhepri(done);
        else done(null);
      });
  }

  /** Moves the metadata of the cluster, which takes longer than all other flags together (U-25). */
  private moveToKhepri(done: (error: string | null) => void): void {
    const { vm, store } = this.node;
    const open = store instanceof MovingStore ? store.latest : undefined;
    if (vm === null || open === undefined) return done('unsupported');
    vm.markRule(U_25);
    if (hasMirrorPolicy(this.node)) return done('classic_queue_mirroring is in use');
    if (store.members().some(({ type }) => type === 'ram')) return done('ram_node_type is in use');
    const steps = new TaskProcess(vm, 'rabbit_ff_controller');
    open.move(steps, this.because, (error) => {
      steps.finish();
      done(error);
    });
  }
}
