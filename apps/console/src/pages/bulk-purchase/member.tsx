import Decimal from 'decimal.js';
import { maySend } from '../../api/mutations';
import { SelectField, Field, MutationForm } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import { StageBar } from '../../pictures/stage-bar';
import { QueryFailed, type Firm, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../decisions';
import { Quantity, quantityIn, answeredQuantity, AnswerForm, answerMutation, highestPrice, isDeclined } from './answer';
import { Ended } from './ended';
import { FinalQuantity, finalQuantity, isBuyer } from './final-quantity';
import { memberDocument, type MyPurchase, type Parts } from './member.query';
import { declineReasonsIn } from './decline-reasons';
import { Pool } from './pool';
import { Price } from './price';
import { purchaseProgress } from './stage';
import { BigAmount } from '../amount';

/** A purchase for a member: the price, the time to change the answer, and whether the purchase goes ahead. */
export async function memberPurchase(visit: MemberVisit, firm: Firm, id: string): Promise<PageContent | undefined> {
  const loaded = await load(visit, firm, id);
  if (!loaded) return undefined;
  const { parts, proposals } = loaded;
  const { purchase } = parts;
  return {
    title: purchase.title,
    body: (
      <>
        <PageHeader back={[visit.linkTo('purchases'), visit.t('frame.tabs.purchases')]} title={purchase.title}>
          <p>{purchase.item.name}</p>
        </PageHeader>
        <StageBar {...purchaseProgress(purchase, visit)} />
        <Ended purchase={purchase} />
        <div class="two">
          <div>
            <ProposalsToDecide visit={visit} all={proposalsAbout(id, proposals)} />
            {answerMutation(purchase) ? <Quantity {...parts} /> : <FinalQuantity {...parts} />}
            <MaximumTooLow {...parts} />
            <Price {...parts} />
            <Prepayment {...parts} />
            <Bill {...parts} />
            <Collection {...parts} />
            <AnswerForm {...parts} />
            <Decline {...parts} />
          </div>
          <div>
            <Pool {...parts} />
            <Terms {...parts} />
          </div>
        </div>
      </>
    ),
  };
}

/** The quantity of the member's last answer or, when it can't answer any more, what it gets. */
const knownQuantity = (purchase: MyPurchase) =>
  answerMutation(purchase) ? answeredQuantity(purchase) : finalQuantity(purchase);

/** Loads the purchase, with the price of the typed quantity or of the member's last answer. */
async function load(visit: MemberVisit, firm: Firm, id: string) {
  const typedQuantity = quantityIn(visit);
  const isUnclear = typeof typedQuantity === 'object';
  const clearQuantity = isUnclear ? null : (typedQuantity ?? null);
  const ask = (quantity: string | null) => visit.query(memberDocument, { id, firm: firm.id, quantity });
  // The API refuses a quantity that has no price, such as half a package. Then the page shows the reason beside the
  // field, and the purchase without a price.
  const answer = await ask(clearQuantity).catch((error: unknown) => {
    if (error instanceof QueryFailed && clearQuantity) return error;
    throw error;
  });
  const isRefused = answer instanceof QueryFailed;
  const { bulkPurchase: purchase, whatWillIPay, association, proposals } = isRefused ? await ask(null) : answer;
  if (!purchase) return undefined;
  const { unit } = purchase.item;
  const hasPrice = !isRefused && !isUnclear;
  const reason = isUnclear ? visit.t.refusal(typedQuantity) : isRefused ? answer.errors[0]!.message : undefined;
  const parts: Parts = {
    visit,
    firm,
    purchase,
    quantity: hasPrice ? (clearQuantity ? { value: clearQuantity, unit } : knownQuantity(purchase)) : undefined,
    quote: hasPrice ? whatWillIPay : null,
    // After a refused form, the frame of the page shows the reason already.
    problem: visit.refused ? undefined : reason,
    rules: association?.rules,
  };
  return { parts, proposals };
}

/** Warns a member whose order would not count at the present price. */
function MaximumTooLow({ visit: { t, format }, purchase: { part, phase, currency } }: Parts) {
  const order = part?.commitment;
  if (phase !== 'COMMITTING' || order?.status !== 'BINDING' || order.counts) return null;
  const maximum = `${format.price(order.maximumLandedUnitPrice)} ${currency}`;
  return <p class="alert">{t('purchase.myOrder.maximumTooLow', { maximum })}</p>;
}

/** Where and when members collect their goods. */
function Collection({ visit: { t }, purchase }: Parts) {
  const { collection } = purchase;
  if (!collection || !isBuyer(purchase)) return null;
  return (
    <section>
      <h2>{t('purchase.collection.title')}</h2>
      <p>{collection}</p>
    </section>
  );
}

/** What the member pays before the goods are ordered, unless it looks at another quantity than it ordered. */
function Prepayment({ visit: { t, format }, purchase, quantity }: Parts) {
  const { part, terms } = purchase;
  if (!part?.prepayment || !terms.prepayment) return null;
  if (quantity && Number(quantity.value) !== Number(knownQuantity(purchase)?.value)) return null;
  const { settled, amount } = part.prepayment;
  return (
    <section>
      <h2>
        {settled
          ? t('purchase.prepayment.title')
          : t('money.bill.payBy', { day: format.lastDay(terms.prepayment.dueAt) })}
      </h2>
      <BigAmount of={amount} />
    </section>
  );
}

/** What the member owes after the costs are shared: the exact amount and the due date. */
function Bill({ visit: { t, format, linkAs, firm }, purchase }: Parts) {
  const bills = purchase.part?.allocations ?? [];
  const openBills = bills.filter(({ settled }) => !settled);
  const latestBill = bills.at(-1);
  if (!latestBill) return null;
  return (
    <section>
      {openBills.length > 0 ? (
        openBills.map(({ amount, charge, dueAt }) => (
          <>
            <h2>{t('money.bill.payBy', { day: format.lastDay(dueAt) })}</h2>
            <BigAmount of={charge?.open ?? amount} />
          </>
        ))
      ) : (
        <h2>{t('purchase.allPaid')}</h2>
      )}
      <p>
        <a href={linkAs(firm!.id, 'why', purchase.id)}>{t('purchase.explainSaving')}</a>
      </p>
      {latestBill.charge && (
        <p>
          <a href={linkAs(firm!.id, 'disputes', latestBill.charge.id)}>{t('dispute.title')}</a>
        </p>
      )}
    </section>
  );
}

/** What the member agrees to by its order, in a few sentences. */
function Terms(parts: Parts) {
  const {
    visit: { t, format },
    purchase,
    quote,
    rules,
  } = parts;
  if (answerMutation(purchase) !== 'makeCommitment' || !quote) return null;
  const { threshold, commitmentsCloseAt, terms } = purchase;
  // `present` is the price as things are now. A quote also has the price at the next tier.
  const prepaidAmount =
    terms.prepayment && new Decimal(quote.present.total.amount).times(terms.prepayment.share).toFixed(2);
  return (
    <section>
      <h2>{t('purchase.terms.title')}</h2>
      <ol class="terms">
        <li>
          {t('purchase.terms.threshold', {
            threshold: format.quantity(threshold.quantity),
            members: threshold.members,
            mine: format.quantity(quote.quantity),
          })}
        </li>
        <li>
          {t('purchase.terms.price', {
            price: `${format.price(highestPrice(parts)!)} ${purchase.currency}`,
            unit: purchase.item.unit,
          })}
        </li>
        <li>{t('purchase.terms.payment', { days: rules?.paymentDueDays ?? 0 })}</li>
        <li>{t('purchase.terms.shortfall')}</li>
        <li>{t('purchase.terms.binding', { until: format.lastDay(commitmentsCloseAt) })}</li>
        {terms.prepayment && prepaidAmount && (
          <li>
            {t('purchase.prepayment.forMember', {
              amount: format.exact({ amount: prepaidAmount, currency: purchase.currency }),
              day: format.lastDay(terms.prepayment.dueAt),
            })}
          </li>
        )}
      </ol>
    </section>
  );
}

/** Takes the member's answer back or, if it is not bound by one, declines. */
function Decline({ visit: { t }, firm, purchase }: Parts) {
  const ids = { purchaseId: purchase.id, enterpriseId: firm.id };
  if (maySend(purchase, 'withdrawFromPurchase'))
    return (
      <details class="late">
        <summary>{t('purchase.answer.withdraw')}</summary>
        <MutationForm mutation="withdrawFromPurchase" values={ids} class="line">
          <Field name="reason" label={t('common.reason')} required />
          <button>{t('purchase.answer.withdraw')}</button>
        </MutationForm>
      </details>
    );
  // While the member can change its mind, the form for its answer says this.
  if (isDeclined(purchase) && !answerMutation(purchase)) return <p>{t('purchase.answer.declined')}</p>;
  if (!maySend(purchase, 'declineInvitation') || isDeclined(purchase)) return null;
  return (
    <details class="late">
      <summary>{t('purchase.answer.decline')}</summary>
      <MutationForm mutation="declineInvitation" values={ids} class="line">
        <SelectField name="reason" label={t('common.reason')} options={declineReasonsIn(t)} />
        <button>{t('purchase.answer.decline')}</button>
      </MutationForm>
    </details>
  );
}
