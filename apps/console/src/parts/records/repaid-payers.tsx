import { useVisit } from '../../visit';

interface Outlay {
  readonly enterprise: { readonly name: string | null } | null;
  readonly amount: Record<'amount' | 'currency', string>;
}

interface Props {
  readonly of: readonly Outlay[] | null;
  readonly isStillOwed?: boolean;
}

/** Such as "Paid by Alder (90.00), repaid". */
export function RepaidPayers({ of: outlays, isStillOwed }: Props) {
  const { t, format } = useVisit();
  const payers = outlays?.map(({ enterprise, amount }) => `${format.name(enterprise)}\u00a0(${format.exact(amount)})`);
  const text = isStillOwed ? 'recorded.payers.owed' : 'recorded.payers.repaid';
  return payers?.length ? <small>{t(text, { names: format.list(payers) })}</small> : null;
}
