/**
 * The commands of `rabbitmq-plugins`, for the delayed message plugin. The other modelled plugins are always enabled.
 */
import { DELAY_PLUGIN } from '../../../catalog/versions/plugins.ts';
import type { ToolCommand } from './command.ts';
import { succeedIdly, success } from './results.ts';

function defineSwitch(name: 'enable' | 'disable'): ToolCommand {
  return {
    usage: `${name} <plugin>`,
    // Without a running node, the tool only edits the file `enabled_plugins`.
    needs: ({ control }) => (control.vmState() === 'down' ? 'vm-down' : 'vm'),
    banner: ({ node }) =>
      `${name === 'enable' ? 'Enabling' : 'Disabling'} plugins on node ${node}:\n${DELAY_PLUGIN}`,
    run: ({ control }, finish) =>
      finish(
        control.switchDelayPlugin(name === 'enable')
          ? success(`The following plugins have been ${name}d:\n  ${DELAY_PLUGIN}`)
          : succeedIdly(`the plugin was already ${name}d`, 'Plugin configuration unchanged.'),
      ),
  };
}

export const pluginCommands: readonly ToolCommand[] = [defineSwitch('enable'), defineSwitch('disable')];
