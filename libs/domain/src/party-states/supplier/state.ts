// The events and the state of a supplier.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal, type EventOf } from '@jointly/kernel';
import { evolveByType, unchanged } from '../../framework/fold-table';
import { recordedEmailSchema, idSchema, nameSchema, phoneSchema, reasonSchema } from '../../framework/schemas';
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

export const supplierEvents = [SupplierRegistered, SupplierDeactivated, SupplierReactivated];

export type SupplierEvent = EventOf<typeof supplierEvents> | EntryEvent | CorrectionEvent;

export type SupplierState =
  | Absent
  | ({ readonly status: 'ACTIVE' | 'INACTIVE' | 'ERASED'; readonly supplierId: string } & HasCorrections);

export const evolveSupplier = evolveByType<SupplierState, SupplierEvent>({
  SupplierRegistered: { creates: ({ data: { supplierId } }) => ({ status: 'ACTIVE', supplierId }) },
  SupplierDeactivated: (supplier) => ({ ...supplier, status: 'INACTIVE' }),
  SupplierReactivated: (supplier) => ({ ...supplier, status: 'ACTIVE' }),
  EntryCorrected: unchanged,
  ...correctionFolds,
  EntryErased: ({ supplierId }) => ({ supplierId, status: 'ERASED' }),
});
