import { describeShard } from './shards.ts';

describeShard('hazards-4');
