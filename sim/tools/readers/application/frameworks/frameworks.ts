/** The frameworks whose settings are read from an application. */
import { celeryReader } from './celery.ts';
import { massTransitReader } from './masstransit.ts';
import { golevelupReader, nestjsReader } from './nestjs.ts';
import type { FrameworkReader } from './settings.ts';
import { springReader } from './spring.ts';
import { symfonyReader } from './symfony.ts';

export const FRAMEWORK_READERS: readonly FrameworkReader[] = [
  springReader,
  nestjsReader,
  golevelupReader,
  celeryReader,
  massTransitReader,
  symfonyReader,
];
