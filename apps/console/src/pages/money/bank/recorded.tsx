// What earlier entries say about a row in the preview of a bank's list.
import { withQuery } from '../../../address/with-query';
import { Notice } from '../../../components';
import { UpdateButton } from '../../../parts/lists/fields';
import type { TakenRow } from '../../../parts/lists/load-list';
import { useMemberVisit, useVisit } from '../../../visit';
import { nameEntry, Related } from '../payments/doubts';
import type { Match } from './bank.query';

/** Whether a match rests only on an earlier entry with the same words, which any member may write. */
export const isOnlyRemembered = ({ doubts }: Match): boolean => doubts.includes('REMEMBERED_PAYER');

export const isPartlyEntered = ({ doubts }: Match): boolean => doubts.includes('PARTLY_ENTERED');

/** The amount that the form enters for a row. */
export const findRest = (match: Match) => (isPartlyEntered(match) ? match.rest : match.amount);

/** Shows the entries that record a row. Two payments can look the same, so the person can have the whole row offered. */
export function Recorded({ row: { value, place } }: { readonly row: TakenRow<Match> }) {
  const { t, format } = useVisit();
  const entries = value.recordedParts.length > 0 ? value.recordedParts : [value.repeats];
  return (
    <>
      {entries.map((entry) => (
        <Related as="recorded" to={entry} />
      ))}
      {value.repeats?.kind !== 'OPENING' && (
        <UpdateButton says={{ [`answer.NEW_PAYMENT:${place}`]: 'YES' }}>{t('money.bank.isNew')}</UpdateButton>
      )}
      {isPartlyEntered(value) && (
        <p>
          <b>{t('money.bank.rest', { amount: format.exact(value.rest) })}</b>
        </p>
      )}
    </>
  );
}

/** Leads from a row that may return a payment to the form that withdraws that payment. */
export function PossibleReturn({ match: { mayBeReturn, returns: payment, day, amount } }: { readonly match: Match }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  if (!mayBeReturn) return null;
  if (!payment) return <Notice tone="wait">{t('money.bank.returnsListed')}</Notice>;
  const isPart = payment.amount.amount !== amount.amount;
  return (
    <Notice tone="wait">
      {t(isPart ? 'money.bank.returnsSplit' : 'money.bank.returns', { payment: nameEntry(visit, payment) })}{' '}
      <a href={withQuery(linkTo('money', 'items', payment.id), { form: 'reverseItem', day })}>
        {t('money.reversal.title')}
      </a>
    </Notice>
  );
}
