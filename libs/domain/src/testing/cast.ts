import { money, type EnterpriseId, type Money, type PersonId, type Quantity } from '@jointly/kernel';
import type { Role } from '../party-states/association/roles';
import { coordinator } from './world';

// The people in test stories beside the coordinator.

export const treasurer = 'person_treasurer' as PersonId;
export const secondTreasurer = 'person_treasurer2' as PersonId;
export const inspector = 'person_inspector' as PersonId;
export const verifier = 'person_verifier' as PersonId;
export const committee = 'person_committee' as PersonId;
/** A cluster development agent. */
export const cda = 'person_cda' as PersonId;
export const supplierId = 'supplier_adama';

/** Short forms for amounts, prices and quantities. */
export const etb = (birr: number): Money => money(Math.round(birr * 100), 'ETB');
export const price = (amount: string) => ({ amount, currency: 'ETB' });
export const kg = (value: string | number): Quantity => ({ value: String(value), unit: 'kg' });

/** Stories number their members from 1. */
export const memberId = (index: number): EnterpriseId => `enterprise_${index}` as EnterpriseId;
export const delegateOf = (enterprise: EnterpriseId): PersonId => `person_of_${enterprise}` as PersonId;

export const officers: readonly [PersonId, Role][] = [
  [coordinator, 'COORDINATOR'],
  [treasurer, 'TREASURER'],
  [secondTreasurer, 'TREASURER'],
  [inspector, 'INSPECTOR'],
  [verifier, 'VERIFIER'],
  [committee, 'AWARD_COMMITTEE'],
  [cda, 'CDA'],
];
