// Preloaded by the test workers, before anything can import TypeScript.
import { register } from 'node:module';

register('./typescript-hooks.js', import.meta.url);
