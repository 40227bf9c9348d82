import type { ResultOf } from 'gql.tada';
import type { ComponentChildren } from 'preact';
import { graphql } from '../../api/graphql';
import { MutationForm } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import { keepsBooks, type MemberVisit } from '../../visit';
import { changeFields, Changes } from '../changes';
import { RejectForm } from '../decisions';
import { AllOrNone } from '../parties/search';
import { less, owedByParty, type Owed as OwedByParty } from './owed';
import { entriesToConfirm } from './entries-to-confirm';
import { joinWithCommas } from '../../texts/join-with-commas';

const document = graphql(
  `
    query Payments {
      proposals {
        id
        kind
        proposedAt
        paidAt
        reference
        proposedBy {
          name
        }
        amount {
          amount
          currency
        }
        enterprise {
          id
          name
        }
        supplier {
          name
        }
        terms {
          field
          value
        }
        ...ChangeFields
      }
    }
  `,
  [changeFields],
);

type Payment = NonNullable<ResultOf<typeof document>['proposals']>[number];

const term = ({ terms }: Payment, name: string): string | undefined => terms.find(({ field }) => field === name)?.value;

/**
 * The API lists every change of an account as a payment. This is the kind of a change without a payment; undefined for a
 * real payment.
 */
const changeKindOf = (one: Payment) => term(one, 'kind') as 'WRITE_OFF' | 'TRANSFER' | 'REVERSAL' | undefined;

/** The amount, below zero if it is paid out. */
const signedAmount = (one: Payment): number =>
  Number(one.amount?.amount ?? 0) * (term(one, 'direction') === 'OUT' ? -1 : 1);

/**
 * What a transfer changes in each of its two accounts, such as "−50.00 in the bank, +50.00 in cash". The reserve is no
 * place for money: a transfer from it adds money that was not recorded before, and the reserve grows as well.
 */
function changesOf({ t, format }: MemberVisit, one: Payment): string {
  const changes = (['from', 'to'] as const).map((side) => {
    const account = term(one, side);
    if (!account || !one.amount) return undefined;
    const isMore = (side === 'to') !== (account === 'RESERVE');
    const name = t.optional(`money.difference.places.${account}`) ?? t.optional(`money.confirm.accounts.${account}`);
    return `${isMore ? '+' : '−'}${format.exact(one.amount)} ${name}`;
  });
  return joinWithCommas(...changes);
}

/**
 * Payments that somebody else entered, to be compared with the bank's list, and other changes of accounts. The API returns
 * only what the viewer may decide on, so payments of the viewer's own firm are not among them.
 */
export async function confirm(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo, address } = visit;
  // Officers of a consortium who don't keep the books of the association can't see its accounts.
  const [{ proposals }, owed, entries] = await Promise.all([
    visit.query(document, {}),
    keepsBooks(visit) ? owedByParty(visit) : undefined,
    keepsBooks(visit) ? entriesToConfirm(visit) : undefined,
  ]);
  const payments = (proposals ?? []).filter(({ kind }) => kind === 'PAYMENT');
  // Only these are on the bank's list, so only their total can be compared with it.
  const realPayments = payments.filter((one) => !changeKindOf(one));
  const total = realPayments.reduce((sum, one) => sum + signedAmount(one), 0);
  const isTicked = address.searchParams.get('all') !== 'none';
  return {
    title: t('money.confirm.title'),
    body: (
      <>
        <PageHeader back={[linkTo('money'), t('frame.tabs.money')]} title={t('money.confirm.title')} />
        {payments.length === 0 && <p>{t('money.confirm.empty')}</p>}
        {payments.length > 0 && (
          <section>
            {payments.length > 1 && <AllOrNone visit={visit} isTicked={isTicked} />}
            <table class="bank">
              <tbody>
                {payments.map((one, place) => (
                  <Row visit={visit} one={one} place={place} isTicked={isTicked}>
                    {owed && isFromMember(one) && !entries?.get(one.id)?.book && (
                      <Owed visit={visit} one={one} owed={owed} />
                    )}
                  </Row>
                ))}
              </tbody>
            </table>
            <MutationForm mutation="decide" class="foot" id="chosen">
              {realPayments.length > 0 && (
                <p>
                  {t('money.confirm.total')} <b>{format.number(total.toFixed(2), { minimumFractionDigits: 2 })}</b>
                </p>
              )}
              <button class="do">
                {payments.length === 1 ? t('money.confirm.submit', { count: 1 }) : t('people.confirm.submit')}
              </button>
            </MutationForm>
          </section>
        )}
      </>
    ),
    table: payments.length > 0 ? tableOf(visit, payments) : undefined,
  };
}

/** The same list for a spreadsheet. */
function tableOf({ t, format }: MemberVisit, payments: readonly Payment[]): PageContent['table'] {
  return {
    name: t('money.confirm.title'),
    head: [t('print.columns.day'), t('money.reference'), t('purchase.fields.member'), t('print.columns.amount')],
    rows: payments.map((one) => [
      ...[format.field(one.paidAt ?? one.proposedAt), one.reference, (one.enterprise ?? one.supplier)?.name],
      signedAmount(one),
    ]),
  };
}

interface RowProps {
  readonly visit: MemberVisit;
  readonly one: Payment;
  readonly place: number;
  readonly isTicked: boolean;
  readonly children: ComponentChildren;
}

/** Whether a member paid it. */
const isFromMember = (one: Payment): boolean => Boolean(one.enterprise) && !changeKindOf(one) && signedAmount(one) > 0;

interface OwedProps extends Pick<RowProps, 'visit' | 'one'> {
  /** What members owe, by their ids. */
  readonly owed: OwedByParty;
}

/** What the member owes, to notice an amount that was mistyped. */
function Owed({ visit: { t, format }, one: { enterprise, amount }, owed }: OwedProps) {
  const open = owed.get(enterprise!.id) ?? '0.00';
  const { amount: paid = '0', currency = '' } = amount ?? {};
  const more = less(paid, open);
  return (
    <small>
      {t('money.cash.owes', { amount: format.exact({ amount: open, currency }) })}
      {Number(more) > 0 && (
        <>
          . <b>{t('money.cash.overpaid', { amount: format.exact({ amount: more, currency }) })}</b>
        </>
      )}
    </small>
  );
}

/** A payment with a tick box. `requestsIn` adds the value of each ticked box to the list `decisions` of the mutation. */
function Row({ visit, one, place, isTicked, children }: RowProps) {
  const { t, format, who } = visit;
  const { id, paidAt, proposedAt, proposedBy, amount, enterprise, supplier } = one;
  const kind = changeKindOf(one);
  const changes = changesOf(visit, one);
  const party = (enterprise ?? supplier ?? who.association)?.name;
  return (
    <tr>
      <td>
        <label class="tick">
          <input
            type="checkbox"
            form="chosen"
            name={`each.decisions.${place}.`}
            value={`proposalId=${id}&verdict=FOR`}
            aria-label={joinWithCommas(party, amount && format.exact(amount))}
            checked={isTicked}
          />{' '}
          {format.day(paidAt ?? proposedAt)}
        </label>
      </td>
      <td>
        {kind && <b>{t(`money.confirm.kinds.${kind}`)}</b>} {changes && `${changes}. `}
        <Changes of={one} />
        {!kind && enterprise && signedAmount(one) < 0 && <small>{t('money.confirm.paidToMember')}</small>}
      </td>
      <td class="r">
        {signedAmount(one) < 0 && '−'}
        {amount && format.exact(amount)}
      </td>
      <td>
        {party} <small>{t('money.confirm.enteredBy', { name: proposedBy?.name ?? t('common.erasedName') })}</small>
        {children}
      </td>
      <td>
        <RejectForm id={id} title={t('money.confirm.reject')} button={t('money.confirm.reject')} />
      </td>
    </tr>
  );
}
