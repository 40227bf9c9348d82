// The tables in which `SqliteKeyStore` keeps the wrapped keys.
import { canonicalJson, type AssociationId } from '@jointly/kernel';

/** Destroying the key of this subject destroys all keys of its association, also those that come later. */
export const allSubjects = '*';

// Destroying a key empties its row and keeps the row. So an erased field can be distinguished from one whose key was
// lost.
export const keyTables = `
  CREATE TABLE IF NOT EXISTS keys (
    association TEXT NOT NULL,
    subject TEXT NOT NULL,
    id TEXT NOT NULL UNIQUE,
    wrapped BLOB,
    PRIMARY KEY (association, subject)
  ) STRICT, WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS log_secret (only INTEGER PRIMARY KEY CHECK (only = 1), wrapped BLOB NOT NULL) STRICT;`;

/**
 * Empties all keys of an erased association whenever one is inserted, whether it was made here, shared by another
 * server or restored. The trigger is added at the first such erasure, so that preparing an upgrade changes nothing.
 */
export const erasingTrigger = `
  CREATE TRIGGER IF NOT EXISTS erase_association AFTER INSERT ON keys
  WHEN EXISTS (SELECT 1 FROM keys WHERE association = NEW.association AND subject = '${allSubjects}')
  BEGIN UPDATE keys SET wrapped = NULL WHERE association = NEW.association AND wrapped IS NOT NULL; END;`;

/** A row of the table `keys`. */
export interface Row {
  readonly association: AssociationId;
  readonly subject: string;
  readonly id: string;
  /** The encrypted key, or null once it was destroyed. */
  readonly wrapped: Buffer | null;
}

/** Returns the text that is authenticated when a key is encrypted. A key copied to another row can't be decrypted. */
export const rowBinding = ({ association, subject, id }: Omit<Row, 'wrapped'>): string =>
  canonicalJson([association, subject, id]);
