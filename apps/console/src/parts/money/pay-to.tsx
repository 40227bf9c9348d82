import { compact } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import { days } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { Card, Facts, Notice } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { useVisit, useMemberVisit } from '../../visit';
import { billFor, type Bill } from './bill';
import type { Money } from '../../texts/formatter';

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
const warningPeriod = days(60);

interface BillToPay extends Bill {
  readonly paymentReference: string | null;
  readonly open: Money;
}

interface PayToProps {
  readonly bills: readonly BillToPay[];
  readonly association: ResultOf<typeof cashierFields> | null | undefined;
}

/** Shows the account that a member pays into, and each bill's reference, which identifies the payment at the bank. */
export function PayTo({ bills, association }: PayToProps) {
  const visit = useMemberVisit();
  const { t, format, who } = visit;
  const account = who.association?.paymentAccount;
  if (!account) return <PayInCash association={association} />;
  const { provider, number, holder, confirmedAt, before: replacedAccount } = account;
  const wasChangedLately = replacedAccount !== null && Date.parse(format.now) - Date.parse(confirmedAt) < warningPeriod;
  const toReferenceFact = (bill: BillToPay) =>
    [
      <>
        {t('money.reference')}{' '}
        {bills.length > 1 && <small>{joinWithCommas(format.exact(bill.open), billFor(visit, bill))}</small>}
      </>,
      <b>{bill.paymentReference}</b>,
    ] as const;
  return (
    <Card title={t('money.paymentAccount.title')} note={t('money.paymentAccount.quoteReference')}>
      {wasChangedLately && (
        <Notice tone="bad">
          {t('money.paymentAccount.changed', { day: format.day(confirmedAt), before: replacedAccount })}
        </Notice>
      )}
      <Facts
        of={[[provider, <b>{number}</b>], [t('money.accountFields.holder'), holder], ...bills.map(toReferenceFact)]}
      />
    </Card>
  );
}

/** Without a confirmed account, members pay the treasurer or, if there is none, the coordinator. */
function PayInCash({ association }: Pick<PayToProps, 'association'>) {
  const { t, format } = useVisit();
  // A role that still awaits confirmation does not count.
  const listHolders = (wantedRole: string): string[] => {
    const confirmedRoles = (association?.roles ?? []).filter((holder) => holder.role === wantedRole && !holder.awaits);
    return compact(confirmedRoles.map(({ person }) => person?.name));
  };
  const treasurers = listHolders('TREASURER');
  const cashiers = treasurers.length > 0 ? treasurers : listHolders('COORDINATOR');
  return (
    <Card title={t('money.paymentAccount.title')}>
      <p>{t('money.paymentAccount.payInCash', { names: format.either(cashiers) })}</p>
    </Card>
  );
}
