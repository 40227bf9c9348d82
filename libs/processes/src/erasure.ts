import type { AssociationId } from '@jointly/kernel';
import { EntryErased } from '@jointly/domain';
import type { Process } from './process';

/**
 * Destroys the keys of erased people and enterprises. Since the erasure is on the log, this also happens again after
 * the key store was restored from a backup together with the checkpoints.
 */
export const erasure = (destroy: (association: AssociationId, subject: string) => unknown): Process => ({
  name: 'erasure',
  ignores: ({ type }) => type !== EntryErased.type,
  async handle({ association, data }) {
    await destroy(association, data['subjectId'] as string);
  },
});
