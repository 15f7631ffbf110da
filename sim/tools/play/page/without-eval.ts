/** Switches off zod's code generation, which the page's policy forbids. Has to be loaded before any schema is made. */
import * as z from 'zod';

z.config({ jitless: true });
