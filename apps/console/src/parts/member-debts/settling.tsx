// How a balance between two members is settled: the debtor gets a card to pay with, and the creditor can remind it.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Form, MenuStep, Notice, type WithChildren } from '../../components';
import { isClosed, useMemberVisit, type Firm } from '../../visit';
import { moneyFields } from '../joint-actions/summary';
import { Send } from '../members/send';
import { TextToCopy } from '../members/text-to-copy';
import { withoutSign } from '../money/amounts';
import { AmountToPay, Detail, PaymentQrCode } from '../money/payment-details';

// `payTo` is the creditor's account. `earlierPayTo` is the one before a correction that is not confirmed yet. `epcCode`
// is the text of a QR code from which a banking app fills in the transfer.
export const balanceFields = graphql(
  `
    fragment MemberBalanceFields on MemberBalance {
      enterprise {
        id
        name
      }
      net {
        ...MoneyFields
      }
      payTo
      earlierPayTo
      epcCode
      nextReminderAt
    }
  `,
  [moneyFields],
);

interface Props {
  readonly of: ResultOf<typeof balanceFields>;
}

/** The children say what the amount is for. */
export function RepayCard({
  of: { enterprise, net, payTo, earlierPayTo, epcCode },
  children,
}: Props & Partial<WithChildren>) {
  const { t, format } = useMemberVisit();
  const name = format.name(enterprise);
  return (
    <Card title={t('memberDebts.repay', { name })} isFlush>
      <div class="body payment">
        <AmountToPay amount={withoutSign(net)} mayCopy />
        {children}
        {earlierPayTo && <Notice tone="bad">{t('memberDebts.accountChanged', { name, earlierPayTo })}</Notice>}
        {payTo && <Detail label={t('memberDebts.account')} text={payTo.replace(/[\s()/-]/g, '')} shown={payTo} />}
        <small>{t('memberDebts.repayHelp', { name, hasAccount: String(Boolean(payTo)) })}</small>
        {epcCode && <PaymentQrCode text={epcCode} />}
      </div>
    </Card>
  );
}

export function Reminder({ of: { enterprise, net, nextReminderAt }, firm }: Props & { readonly firm: Firm }) {
  const visit = useMemberVisit();
  const { t, format, address, linkAs } = visit;
  // An erased member has no name, and can't be reached.
  if (!enterprise?.name) return null;
  const { id: debtorId, name } = enterprise;
  const link = address.origin + linkAs(debtorId, 'money');
  const text = t('memberDebts.chatText', { name, payer: firm.name, amount: format.money(net), link });
  return (
    <MenuStep name="remind" row={debtorId} title={t('memberDebts.remind', { name })} button="plain">
      <Card>
        {nextReminderAt && <small>{t('memberDebts.remindAgain', { day: format.day(nextReminderAt) })}</small>}
        {!nextReminderAt && !isClosed(visit) && (
          <Form
            mutation="remindDebtor"
            values={{ enterpriseId: firm.id, debtorId }}
            submit={t('memberDebts.sendReminder')}
            done={t('memberDebts.reminded', { name })}
            look="plain"
          />
        )}
        <TextToCopy label={t('memberDebts.chatLabel')} text={text}>
          <Send to={null} text={text} subject="" />
        </TextToCopy>
      </Card>
    </MenuStep>
  );
}
