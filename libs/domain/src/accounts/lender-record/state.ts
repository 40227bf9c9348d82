// The events of a member's records for lenders. The state keeps only the latest record. The file of an earlier record
// stays valid, since it carries its own proof.
import { Type } from '@sinclair/typebox';
import {
  defineEvent,
  described,
  optional,
  personal,
  streamId,
  type AssociationId,
  type EventOf,
  type RecordedEvent,
} from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import { enterpriseIdSchema, idSchema } from '../../framework/schemas';
import { paymentFiguresSchema } from './schema';
import type { Absent } from '../../framework/existing';

export const lenderRecordCategory = 'paymentRecord';

export const lenderRecordStream = (association: AssociationId, enterprise: string) =>
  streamId(lenderRecordCategory, association, enterprise);

export const identityTextSchema = Type.String({ maxLength: 20_000 });
export const identityHashSchema = Type.String({ pattern: '^[0-9a-f]{64}$' });

export const PaymentRecordIssued = defineEvent(
  'PaymentRecordIssued',
  'A member issued a record of its payments for a lender.',
  {
    enterpriseId: enterpriseIdSchema,
    identity: personal(described(identityTextSchema, 'Who it is about, with a salt, as JSON.'), 'enterpriseId'),
    identityHash: described(
      identityHashSchema,
      'The SHA-256 of the identity. It proves the name also after an erasure.',
    ),
    figures: paymentFiguresSchema,
  },
);

export const shownToField = {
  consortiumId: optional(idSchema, 'The consortium whose members and officers may read it. Absent for none.'),
};

export const PaymentRecordShown = defineEvent(
  'PaymentRecordShown',
  'A member let a consortium read its latest payment record, or stopped that.',
  { enterpriseId: enterpriseIdSchema, ...shownToField },
);

export const lenderRecordEvents = [PaymentRecordIssued, PaymentRecordShown] as const;
export type LenderRecordEvent = EventOf<typeof lenderRecordEvents>;
export type IssuedRecord = RecordedEvent<EventOf<typeof PaymentRecordIssued>>;

export type LenderRecordState =
  | Absent
  | { readonly status: 'ISSUED'; readonly issued: IssuedRecord; readonly shownTo?: string | undefined };

/** A new record is shown to nobody. */
export const evolveLenderRecord = evolveByType<LenderRecordState, LenderRecordEvent>({
  PaymentRecordIssued: { creates: (issued) => ({ status: 'ISSUED', issued }) },
  PaymentRecordShown: (record, { data }) => ({ ...record, shownTo: data.consortiumId }),
});
