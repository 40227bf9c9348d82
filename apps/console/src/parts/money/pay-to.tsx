// The card that tells a member how much to pay, to which account, and with which reference. `entered` is what has
// arrived but is not approved yet. `epcCode` is the text of a QR code that European banking apps read.
import { days, millisecondsBetween } from '@jointly/kernel';
import { Card, FinishedStage, Notice, Row } from '../../components';
import type { CardProps } from '../../components/layout';
import { isClosed, useMemberVisit, useVisit } from '../../visit';
import { Due } from '../tasks/rows';
import { isAboveZero } from './amounts';
import { OwedParts } from './owed';
import type { ToPay } from './to-pay.query';
import { AmountToPay, Detail, PaymentQrCode } from './payment-details';
import { joinWithDots } from '../../texts/join';

/** Members are told for 60 days that the account was changed. */
const warningPeriod = days(60);

interface Props extends Pick<CardProps, 'children'> {
  readonly of: ToPay;
  /** Shows only the amount and when it is due, until it is unfolded. */
  readonly isFolded?: boolean;
}

/** All that a member needs to pay its bills in one book. The children say what the amount is for. */
export function PayTo({ of: payment, isFolded, children }: Props) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { book, amount, owed, entered, dueAt, epcCode, reportNote } = payment;
  const enteredNotice = isAboveZero(entered) && (
    <Notice tone="wait">{t('money.pay.entered', { amount: format.money(entered) })}</Notice>
  );
  if (payment.isAllEntered) return <>{enteredNotice}</>;
  const isWholeDebt = amount.amount === owed.open.amount;
  const isPayable = isAboveZero(amount) && !isClosed(visit);
  const title = t(isWholeDebt ? 'money.youOwe' : 'money.pay.left');
  const standing = (
    <>
      {dueAt && !isAboveZero(owed.overdue) && <Due at={dueAt} isByDay isFirst={payment.hasLaterBills} />}
      <OwedParts of={owed} />
    </>
  );
  const body = (
    <div class="body payment">
      <AmountToPay amount={amount} mayCopy={isPayable} />
      <Row>
        {!isWholeDebt && <small>{t('money.pay.inAll', { amount: format.exact(owed.open) })}</small>}
        {!isFolded && standing}
        {children}
      </Row>
      {enteredNotice}
      {isPayable && reportNote && <b>{reportNote}</b>}
      {isPayable && <Account of={payment} />}
      {isPayable && <Detail label={t('money.reference')} text={payment.reference} />}
      {isPayable && <small>{t('money.referenceHint')}</small>}
      {isClosed(visit) && <p>{t('money.pay.closed')}</p>}
      {!isClosed(visit) && epcCode && <PaymentQrCode text={epcCode} />}
    </div>
  );
  if (!isFolded)
    return (
      <Card title={title} note={book?.title} isFlush>
        {body}
      </Card>
    );
  return (
    <FinishedStage title={joinWithDots(`${title} ${format.money(amount)}`, book?.title)} outcome={standing} isFlush>
      {body}
    </FinishedStage>
  );
}

function Account({ of: { account, iban, advice } }: Props) {
  const { t, format } = useVisit();
  if (!account) return <p>{advice}</p>;
  const { provider, number, holder, confirmedAt, before } = account;
  const isNew = millisecondsBetween(confirmedAt, format.now) < warningPeriod;
  // The last group of digits never stands alone on a line.
  const shownNumber = number.replace(/ (?=\S+$)/, '\u00A0');
  return (
    <>
      {before && isNew && (
        <Notice tone="bad">{t('money.paymentAccount.changed', { day: format.day(confirmedAt), before })}</Notice>
      )}
      <Detail label={t('money.accountFields.holder')} text={holder} />
      <Detail label={t('money.pay.account', { provider })} text={iban ?? number} shown={shownNumber} />
    </>
  );
}

/** A bill's reference, with where it goes. Some banks check their own field "Reference", and refuse this number there. */
export function ReferenceToPayWith({ reference }: { readonly reference: string }) {
  const { t } = useVisit();
  return (
    <>
      <b>{reference}</b>
      <br />
      <small>{t('money.referenceHint')}</small>
    </>
  );
}
