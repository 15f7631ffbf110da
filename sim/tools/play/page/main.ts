/** The program of the played page and of its workers, which have no document and answer the page's questions. */
// oxlint-disable-next-line import/no-unassigned-import -- what it does is all that there is of it
import './without-eval.ts';
import { serve } from '../engine/serve.ts';
import { openPlayPage } from './open-page.ts';

/** The version of the package, written in by the bundler. */
declare const WATERSHIP_VERSION: string;

if (typeof document === 'undefined') serve(self, WATERSHIP_VERSION);
else void openPlayPage(document.currentScript?.textContent ?? '');
