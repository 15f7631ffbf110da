/** Imports a definitions file into a running node, with the operator's command for it. */
import { getTools } from '../../../rabbitmq/node/operator/tools.ts';
import { runTool } from '../../../rabbitmq/node/operator/run-tool.ts';
import type { WorldNode } from '../../../engine/run/world.ts';
import { readStepImport } from '../../../scenario/imports/step-imports.ts';
import { LeftOut } from '../../../scenario/imports/left-out.ts';
import { redactDefinitions } from '../../../scenario/imports/definitions-text.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import type { Simulation } from '../../../kernel/virtual-clock.ts';
import type { AnsweredWith } from './queries.ts';

const FILE = 'definitions.json';

/** `text` is JSON. Parts that no model exists for are left out. */
export function importDefinitions(
  simulation: Simulation,
  node: WorldNode,
  text: string,
  done: AnsweredWith<void>,
): void {
  const refuse = (detail: string): void => done({ reason: 'invalid', detail });
  try {
    // The client that posts these definitions expects to read them back whole.
    const posted = { ...redactDefinitions(FILE, text), text };
    const definitions = readStepImport(posted, node.version.name, new LeftOut());
    runTool(simulation, {
      tools: getTools(node.version),
      tool: 'rabbitmqctl',
      command: `import_definitions ${FILE}`,
      words: ['import_definitions', FILE, '--quiet'],
      node: node.commands(),
      definitions,
      startUpUs: 0,
      done: ({ exit, output }) => (exit === 0 ? done(null) : refuse(extractReason(output))),
    });
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    refuse(error.problems.map(({ message }) => message).join('; '));
  }
}

/** The error in the output of the command, without the banner and without `Error:`. */
function extractReason(output: string): string {
  return output
    .split(/^Error:\s*/m)
    .at(-1)!
    .trim();
}
