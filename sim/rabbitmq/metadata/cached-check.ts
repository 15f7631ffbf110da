/**
 * A yes-or-no question to the metadata tables that keeps a "yes" until the tables change. Ring members and mirrors ask
 * for every message whether a record still names them, while records change a few times an hour.
 */
import type { Database } from './database.ts';

export class CachedCheck {
  /** The change counter of the tables at the last "yes". */
  private heldAt = -1;

  constructor(
    private readonly database: Database,
    private readonly ask: () => boolean,
  ) {}

  holds(): boolean {
    const { changes } = this.database;
    if (changes === this.heldAt) return true;
    if (!this.ask()) return false;
    this.heldAt = changes;
    return true;
  }
}
