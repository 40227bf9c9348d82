import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { joinWithCommas } from '../../texts/join-with-commas';
import { useVisit, type MemberVisit } from '../../visit';
import { billFor, type Bill } from './entry-name';

/** The officers who take cash. */
export const cashierFields = graphql(`
  fragment CashierFields on Association {
    roles {
      role
      awaits
      person {
        name
      }
    }
  }
`);

/** Members are told for 60 days that the account was changed. */
const newFor = 60 * 86_400_000;

interface BillToPay extends Bill {
  readonly paymentReference: string | null;
  readonly open: { readonly amount: string; readonly currency: string };
}

interface PayToProps {
  readonly visit: MemberVisit;
  readonly bills: readonly BillToPay[];
  readonly association: ResultOf<typeof cashierFields> | null | undefined;
}

/** Where a member pays to, and the reference of each bill, by which the payment is found on the bank's list. */
export function PayTo({ visit, bills, association }: PayToProps) {
  const { t, format, who } = visit;
  const account = who.association?.paymentAccount;
  if (!account) return <PayInCash association={association} />;
  const { provider, number, holder, confirmedAt, before: replacedAccount } = account;
  const wasChangedLately = replacedAccount !== null && Date.parse(format.now) - Date.parse(confirmedAt) < newFor;
  return (
    <section>
      <h2>{t('money.paymentAccount.title')}</h2>
      <p>
        <b>{number}</b>
        <br />
        {provider}, {holder}
      </p>
      {bills.map((bill) => (
        <p>
          {t('money.reference')}: <b>{bill.paymentReference}</b>{' '}
          {bills.length > 1 && <small>{joinWithCommas(format.exact(bill.open), billFor(visit, bill))}</small>}
        </p>
      ))}
      {wasChangedLately && (
        <p class="alert">
          {t('money.paymentAccount.changed', { day: format.day(confirmedAt), before: replacedAccount })}
        </p>
      )}
    </section>
  );
}

/** Without a confirmed account, members pay the treasurer or, if there is none, the coordinator. */
function PayInCash({ association }: Pick<PayToProps, 'association'>) {
  const { t, format } = useVisit();
  // A role that still awaits confirmation does not count.
  const holders = (role: string): string[] =>
    (association?.roles ?? []).flatMap((one) =>
      one.role === role && !one.awaits && one.person?.name ? [one.person.name] : [],
    );
  const treasurers = holders('TREASURER');
  const cashiers = treasurers.length > 0 ? treasurers : holders('COORDINATOR');
  return (
    <section>
      <h2>{t('money.paymentAccount.title')}</h2>
      <p>{t('money.paymentAccount.payInCash', { names: format.either(cashiers) })}</p>
    </section>
  );
}
