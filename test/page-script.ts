/** Runs before the tests that write pages: bundles the scripts of the pages, if the sources have changed. */
import { register } from 'node:module';
import { spawnSync } from '../bench/shared/processes.ts';

export default async function setup(): Promise<void> {
  if (spawnSync(process.execPath, ['sim/app/packaging/is-built.js', 'pages']).status === 0) return;
  // Vitest leaves the sources to Node here, too.
  register('./native/typescript-hooks.js', import.meta.url);
  const { bundlePageScript } = await import('../sim/app/packaging/bundle-page-scripts.ts');
  const { bundlePlayPage } = await import('../sim/app/packaging/bundle-play-page.ts');
  await bundlePageScript();
  await bundlePlayPage();
}
