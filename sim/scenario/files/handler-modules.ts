/**
 * Reads the modules that `handler` names. They are the user's code, so only a scenario file that the user named may
 * have them read. Any other text can only use modules that its caller already has.
 */
import type { Scenario } from '../model.ts';
import type { Place } from '../problem.ts';
import { isSubscriber } from '../workload-roles.ts';

/** CommonJS code by the names under which a scenario refers to it. */
export type HandlerModules = Readonly<Record<string, string>>;

/** Returns the CommonJS code of the module that a scenario names at `place`. Throws a ScenarioError. */
export type ReadHandler = (written: string, place: Place) => string;

/** The modules of a loaded scenario, for loading a changed version of it. */
export function listHandlerModules({ workloads }: Pick<Scenario, 'workloads'>): HandlerModules {
  const modules = workloads.filter(isSubscriber).flatMap(({ handlerModule }) => handlerModule ?? []);
  return Object.fromEntries(modules.map(({ file, code }) => [file, code]));
}
