import type { AssociationId } from '@jointly/kernel';
import { EntryErased } from '@jointly/domain';
import type { Process } from './process';

/**
 * The process that destroys the keys of erased people and enterprises, so that their personal data can't be decrypted.
 * If the keys and the checkpoints are restored from a backup, it reads the erasure again and destroys them again.
 */
export const erasure = (destroy: (association: AssociationId, subject: string) => unknown): Process => ({
  name: 'erasure',
  ignores: ({ type }) => type !== EntryErased.type,
  async handle({ association, data }) {
    await destroy(association, data['subjectId'] as string);
  },
});
