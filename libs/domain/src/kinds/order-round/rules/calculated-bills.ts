// A billing calculates all bills for its totals, and then records them in several appends. The round can't change
// meanwhile, so those appends take the same bills. Only the price list can get a corrected price for buying alone.
import type { EnterpriseId } from '@jointly/kernel';
import type { RoundData } from '../events';
import type { Articles } from '../price-list/price-list';
import type { MemberBill } from '../state';

type Billing = Pick<RoundData<'RoundBilled'>, 'members'>;

interface CalculatedBills {
  readonly articles: Articles;
  readonly bills: ReadonlyMap<EnterpriseId, Omit<MemberBill, 'billingId'>>;
}

/** The references are weak, so that the bills take no memory for longer than until the next garbage collection. */
const billsByBilling = new WeakMap<Billing['members'], WeakRef<CalculatedBills>>();

export function keepCalculatedBills({ members }: Billing, calculated: CalculatedBills): void {
  billsByBilling.set(members, new WeakRef(calculated));
}

/** Undefined if the bills have to be calculated again, as after a restart or on another server. */
export function findCalculatedBills({ members }: Billing, articles: Articles): CalculatedBills['bills'] | undefined {
  const calculated = billsByBilling.get(members)?.deref();
  return calculated?.articles === articles ? calculated.bills : undefined;
}
