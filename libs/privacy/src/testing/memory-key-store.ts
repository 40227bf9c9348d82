import type { AssociationId } from '@jointly/kernel';
import { newDataKey, SubjectErased, UnknownKey, type DataKey, type KeyStore } from '../keys/key-store';

/** Keeps keys in memory only. */
export class MemoryKeyStore implements KeyStore {
  private readonly bySubject = new Map<string, DataKey | 'destroyed'>();
  private readonly byId = new Map<string, DataKey | 'destroyed'>();

  keyFor(association: AssociationId, subject: string): DataKey {
    const known = this.bySubject.get(mapKey(association, subject));
    if (known === 'destroyed') throw new SubjectErased(association, subject);
    if (known) return known;
    const key = newDataKey();
    this.bySubject.set(mapKey(association, subject), key);
    this.byId.set(key.id, key);
    return key;
  }

  createKeys(association: AssociationId, subjects: readonly string[]): void {
    for (const subject of subjects)
      if (!this.bySubject.has(mapKey(association, subject))) this.keyFor(association, subject);
  }

  find(keyId: string): DataKey | 'destroyed' {
    const key = this.byId.get(keyId);
    if (!key) throw new UnknownKey(keyId);
    return key;
  }

  destroy(association: AssociationId, subject: string): void {
    const key = this.bySubject.get(mapKey(association, subject));
    if (key && key !== 'destroyed') this.byId.set(key.id, 'destroyed');
    this.bySubject.set(mapKey(association, subject), 'destroyed');
  }

  /** Writing to memory always works. */
  fault(): undefined {
    return undefined;
  }

  close(): void {}
}

const mapKey = (association: AssociationId, subject: string): string => `${association}.${subject}`;
