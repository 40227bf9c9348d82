// The steps by which an association leaves its host: it takes an archive, closes, and is erased.
import { Type } from '@sinclair/typebox';
import { defineEvent, described, optional, type EventOf, type Instant, type PersonId } from '@jointly/kernel';
import { enterpriseIdSchema, idSchema, instantSchema, objectSchema, personIdSchema } from '../../framework/schemas';
import type { Closure } from './closures';

const proposedBy = described(personIdSchema, 'The officer who proposed it. The actor approved it.');

export const debtorsSchema = described(
  Type.Array(objectSchema({ enterpriseId: enterpriseIdSchema, book: optional(idSchema) })),
  'The members with open or written-off debts, each with the consortium that it owes, if it is not the association.',
);

export const ArchiveAllowed = defineEvent('ArchiveAllowed', 'Two officers made the archive available.', {});

export const ArchiveTaken = defineEvent('ArchiveTaken', 'An officer or an auditor downloaded the whole archive.', {});

export const AssociationClosed = defineEvent(
  'AssociationClosed',
  'Two officers closed the association. Its books and joint actions take no commands, and no deadline passes.',
  { proposedBy },
);

export const AssociationReopened = defineEvent('AssociationReopened', 'Two officers reopened the association.', {
  closedAt: instantSchema,
  debtors: debtorsSchema,
});

export const ErasureAllowed = defineEvent(
  'ErasureAllowed',
  'Two officers allowed the operator to erase the closed association.',
  { proposedBy },
);

export const LeavingConsentWithdrawn = defineEvent(
  'LeavingConsentWithdrawn',
  'An officer withdrew the consent to the erasure or, in an open association, to the archive.',
  {},
);

export const AssociationErased = defineEvent(
  'AssociationErased',
  'The operator erased the association. Its keys and papers are destroyed.',
  {},
);

/** What the log keeps of an erasure record. The rest of the signed text follows from the association's founding. */
export const erasureRecordFields = {
  erasedAt: described(instantSchema, 'When the association was erased before.'),
  signature: Type.String({ pattern: '^[A-Za-z0-9_-]{86}$', description: 'The record’s signature by the log’s key.' }),
};

export const ErasureRecordAccepted = defineEvent(
  'ErasureRecordAccepted',
  'The operator showed the signed record of an erasure that a restore had undone. It closes the association, and replaces the conditions of the erasure that follows.',
  erasureRecordFields,
);

export type LeavingEvent = EventOf<typeof import('./leaving')>;

export interface Closing {
  readonly at: Instant;
  /** The two officers who closed the association. It is empty if an erasure record closed it. */
  readonly by: readonly PersonId[];
  /** Who has downloaded the archive since. */
  readonly archiveHolders: readonly PersonId[];
  /** The two officers who allowed the erasure. */
  readonly erasureAllowedBy?: readonly PersonId[] | undefined;
  readonly erasureAllowedAt?: Instant;
  /** Set if the operator showed the record of an earlier erasure. */
  readonly hasErasureRecord?: true;
  readonly erasedAt?: Instant;
}

/** The part of an association's state that these events change. */
export interface Leaving {
  /** Set while the archive is available. A closing makes it available too. */
  readonly archiveAllowedAt?: Instant | undefined;
  /** When the archive was last downloaded. */
  readonly archiveTakenAt?: Instant;
  readonly closed?: Closing | undefined;
  /** The closures that have ended, the earliest first. */
  readonly closures?: readonly Closure[];
}
