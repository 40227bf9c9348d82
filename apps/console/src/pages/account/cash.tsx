import { allOf } from '../../api/all';
import { DateField, MoneyField, MutationForm, SelectByName } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join-with-commas';
import type { MemberVisit } from '../../visit';
import { membersByName, nonMembersByName } from '../parties/members-by-name';
import { agreedPayment, moreThanOwed, owedAfterWaiting, owedByParty, type Owed } from './owed';
import { paidDocument } from './cash.query';
import { PaymentRow } from './cash-row';

/** The reference of cash payments, the same in all languages. This page finds them by it. */
const reference = 'Cash';

/** The number of payments that are shown. */
const mostShown = 100;

/** Records cash that a member paid. Another person confirms it. Then there is a receipt to print or to send. */
export async function cash(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const [present, others, owed, items] = await Promise.all([
    membersByName(visit),
    nonMembersByName(visit),
    owedByParty(visit),
    allOf(async (after) => (await visit.query(paidDocument, { after })).accountItems),
  ]);
  // A former member still pays what it owes, and so does an enterprise that used a machine without being a member.
  const members = [...present, ...others.filter(({ id }) => owed.has(id))];
  // Bills are among these items too. They have no `paidAt`.
  const payments = items
    .filter((one) => one.paidAt && one.reference === reference)
    .slice(-mostShown)
    .reverse();
  return {
    title: t('money.cash.title'),
    body: (
      <>
        <PageHeader back={[linkTo('money'), t('frame.tabs.money')]} title={t('money.cash.title')} />
        <section>
          <CashForm visit={visit} members={members} owed={owedAfterWaiting(owed, items)} />
        </section>
        {payments.length > 0 && (
          <section>
            <h2>{t('money.cash.submit')}</h2>
            <ul class="rows">
              {payments.map((payment) => (
                <PaymentRow
                  visit={visit}
                  payment={payment}
                  reversal={items.find(({ undoes, status }) => undoes?.id === payment.id && status !== 'REJECTED')}
                />
              ))}
            </ul>
          </section>
        )}
      </>
    ),
    table: {
      name: t('money.cash.title'),
      head: [t('print.columns.day'), t('purchase.fields.member'), t('print.columns.amount')],
      rows: payments.map(({ party, amount, paidAt }) => [format.field(paidAt!), party?.name, Number(amount.amount)]),
    },
  };
}

interface CashFormProps {
  readonly visit: MemberVisit;
  readonly members: Awaited<ReturnType<typeof membersByName>>;
  /** What members owe, by their ids. */
  readonly owed: Owed;
}

/** The list of members says what each of them owes. An amount above that is saved only if the person says so again. */
function CashForm({ visit: { t, format, who, refused }, members, owed }: CashFormProps) {
  const currency = who.association?.currency ?? '';
  const isAsked = refused?.reasons.some(({ code }) => code === moreThanOwed);
  const withBill = members.map(({ id, name }) => ({
    id,
    name: joinWithCommas(
      name ?? t('common.erasedName'),
      owed.has(id) && t('money.cash.owes', { amount: format.exact({ amount: owed.get(id)!, currency }) }),
    ),
  }));
  return (
    <MutationForm
      mutation="enterPayments"
      class="line"
      values={{
        'payments.0.party.kind': 'MEMBER',
        'payments.0.direction': 'IN',
        'payments.0.through': 'CASH',
        'payments.0.reference': reference,
      }}
    >
      <input
        type="hidden"
        name="owed"
        value={JSON.stringify(Object.fromEntries(members.map(({ id, name }) => [id, [name, owed.get(id) ?? '0.00']])))}
      />
      <SelectByName name="payments.0.party.id" label={t('purchase.fields.member')} of={withBill} />
      <MoneyField name="payments.0.amount" label={t('money.cash.amount', { currency })} currency={currency} required />
      <DateField
        name="payments.0.paidAt"
        sentMoment="start"
        label={t('money.paidOn')}
        value={format.field(format.now)}
        required
      />
      <button class={isAsked ? undefined : 'do'}>{t('common.save')}</button>
      {isAsked && (
        <button class="do" name="agreed" value={agreedPayment(refused!.form)}>
          {t('money.cash.confirmAmount')}
        </button>
      )}
      <p class="small wide">{t('money.bank.approvalHelp')}</p>
    </MutationForm>
  );
}
