// The events and the state of a supplier.
import { Type } from '@sinclair/typebox';
import { union, without } from 'es-toolkit';
import { defineEvent, optional, personal, type EventOf, type PersonId } from '@jointly/kernel';
import { evolveByType, unchanged } from '../../framework/fold-table';
import {
  recordedEmailSchema,
  idSchema,
  nameSchema,
  personIdSchema,
  phoneSchema,
  reasonSchema,
} from '../../framework/schemas';
import { stakeholderSchema } from '../../parts/stakeholder';
import { correctionFolds, type CorrectionEvent, type HasCorrections } from '../entry/corrections';
import type { EntryEvent } from '../entry/events';
import type { Absent } from '../../framework/existing';

export const SupplierRegistered = defineEvent(
  'SupplierRegistered',
  'A supplier or a support institution was entered.',
  {
    supplierId: idSchema,
    name: personal(nameSchema, 'supplierId'),
    phone: optional(personal(phoneSchema, 'supplierId')),
    email: optional(personal(recordedEmailSchema, 'supplierId')),
    isBuyer: optional(Type.Boolean()),
    institution: optional(stakeholderSchema),
  },
);

export const SupplierDeactivated = defineEvent(
  'SupplierDeactivated',
  'A supplier was deactivated. Purchases that are under way continue.',
  { supplierId: idSchema, reason: optional(personal(reasonSchema, 'supplierId')) },
);

export const SupplierReactivated = defineEvent('SupplierReactivated', 'An inactive supplier was made active again.', {
  supplierId: idSchema,
});

const interestFields = { supplierId: idSchema, personId: personIdSchema, reason: personal(reasonSchema, 'personId') };

export const supplierEvents = [
  SupplierRegistered,
  SupplierDeactivated,
  SupplierReactivated,
  defineEvent('PartyInterestStated', 'An officer stated a personal interest in a supplier or buyer.', interestFields),
  defineEvent(
    'PartyInterestEnded',
    'Another officer found that an interest in a supplier or buyer does not exist, or not any more.',
    interestFields,
  ),
];

export type SupplierEvent = EventOf<typeof supplierEvents> | EntryEvent | CorrectionEvent;

export type SupplierState =
  | Absent
  | ({
      readonly status: 'ACTIVE' | 'INACTIVE' | 'ERASED';
      readonly supplierId: string;
      /** The officers who have stated a personal interest in it. */
      readonly conflicts?: readonly PersonId[];
    } & HasCorrections);

export const evolveSupplier = evolveByType<SupplierState, SupplierEvent>({
  SupplierRegistered: { creates: ({ data: { supplierId } }) => ({ status: 'ACTIVE', supplierId }) },
  SupplierDeactivated: (supplier) => ({ ...supplier, status: 'INACTIVE' }),
  SupplierReactivated: (supplier) => ({ ...supplier, status: 'ACTIVE' }),
  PartyInterestStated: ({ conflicts = [], ...supplier }, { data }) => ({
    ...supplier,
    conflicts: union(conflicts, [data.personId]),
  }),
  PartyInterestEnded: ({ conflicts = [], ...supplier }, { data }) => ({
    ...supplier,
    conflicts: without(conflicts, data.personId),
  }),
  EntryCorrected: unchanged,
  ...correctionFolds,
  EntryErased: ({ supplierId }) => ({ supplierId, status: 'ERASED' }),
});
