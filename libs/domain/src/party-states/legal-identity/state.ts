// The events and the state of a registration number: the enterprise that has it.
import { defineEvent, type EnterpriseId, type EventOf } from '@jointly/kernel';
import { enterpriseIdSchema } from '../../framework/schemas';

export const LegalIdentityReserved = defineEvent(
  'LegalIdentityReserved',
  'A registration number was reserved for one enterprise record, so that an enterprise keeps its history when it registers again. It passes to another record only after a correction.',
  { enterpriseId: enterpriseIdSchema },
);

export const legalIdentityEvents = [LegalIdentityReserved];

export type LegalIdentityEvent = EventOf<typeof legalIdentityEvents>;

export interface LegalIdentityState {
  /** The record for which the number is reserved. */
  readonly enterpriseId?: EnterpriseId;
}
