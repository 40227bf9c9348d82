import type { AssociationId } from '@jointly/kernel';
import { AssociationErased, EntryErased } from '@jointly/domain';
import type { Process } from './process';

/**
 * The process that destroys the keys of erased people, enterprises and associations, so that their personal data can't
 * be decrypted. If the keys and the checkpoints are restored from a backup, it reads the erasure again and destroys
 * them again.
 */
export const erasure = (
  destroy: (association: AssociationId, subject: string) => unknown,
  eraseAssociation: (association: AssociationId) => unknown,
): Process => ({
  name: 'erasure',
  ignores: ({ type }) => type !== EntryErased.type && type !== AssociationErased.type,
  async handle({ type, association, data }) {
    if (type === AssociationErased.type) await eraseAssociation(association);
    else await destroy(association, data['subjectId'] as string);
  },
});
