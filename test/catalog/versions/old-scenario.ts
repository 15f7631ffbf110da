/** A scenario for an old release, and what a command prints about it. */
import { perform } from '../../app/cli/captured.ts';

export const write = (rabbitmq: string, keys: object = {}): string =>
  JSON.stringify({ name: 'old', rabbitmq, nodes: ['a'], queues: [{ name: 'q' }], ...keys });

export async function print(...words: string[]): Promise<string> {
  const { out, err } = await perform(words);
  return `${out} ${err}`.replaceAll(/\s+/g, ' ');
}
