import { calculateOrderCeiling, orThrow, getTaxFactors } from '@jointly/kernel';
import { maySend } from '../../../api/mutations';
import { Card, Checks, DealCard, Input, MenuForm, MenuFormWithReason, Notice, Row } from '../../../components';
import type { PageContent } from '../../../frame';
import { QueryFailed, useVisit, useMemberVisit, type Firm, type MemberVisit } from '../../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../../parts/approvals/decisions';
import { getAnsweredQuantity, AnswerForm, findAnswerMutation, getHighestPrice, isAnswered, isDeclined } from './answer';
import { getDeclineReasons } from '../../../parts/joint-actions/decline-reasons';
import { isAboveZero } from '../../../parts/money/amounts';
import { ChangedBills, loadBillChanges } from '../../../parts/money/bill-changes';
import { Ended } from '../ended';
import { FinalQuantity, getFinalQuantity, isBuyer } from './final-quantity';
import { memberDocument, type MyPurchase, type Parts } from './member.query';
import { loadInvoices } from '../outcome.query';
import { Bill, Prepayment, listPrepaymentTerms, loadCredit } from './payment';
import { Pool } from './pool';
import { Price } from './price';
import { Quantity, readQuantity, Wishes } from './quantity';
import { describeRefusedQuantity } from './refused-quantity';
import { membersCanAnswer, PurchaseStages, ExpectedDelivery } from '../stage';
import { withHeader } from '../../../parts/page-content';
import { beforeTax } from '../../../parts/money/registered';
import { describePurchase } from '../../../parts/deals/deal';
import { loadAnsweredQuantity } from '../../../parts/suggestions/opened.query';
import { loadDismissButton } from '../../../parts/tasks/dismissal';

/**
 * The page of a purchase as a member sees it. It shows the price, the time left to change the answer, and whether the
 * purchase goes ahead. The member's answer is at first a request for a quantity, and later a binding order.
 */
export async function memberPurchase(visit: MemberVisit, firm: Firm, id: string): Promise<PageContent | undefined> {
  const isUntouched = !visit.form && !visit.address.searchParams.has('quantity');
  const quantity = isUntouched ? await loadAnsweredQuantity(visit, firm, id) : readQuantity(visit);
  const loaded = await loadPurchase(visit, firm, id, quantity);
  if (!loaded) return undefined;
  const { pageData, proposals } = loaded;
  const { purchase } = pageData;
  const invoices = await loadInvoices(visit, purchase, firm.id);
  const billChanges = await loadBillChanges(visit, id, firm.id);
  const isWrittenOff = isAboveZero(billChanges?.writtenOff);
  // A payment in advance is for what was ordered, so it is not shown beside the price of another quantity.
  const showsOtherQuantity =
    pageData.quantity && Number(pageData.quantity.value) !== Number(getSavedQuantity(purchase)?.value);
  const mayAnswer = findAnswerMutation(purchase) !== undefined;
  const isOpen = membersCanAnswer(purchase);
  const { item, award, title } = purchase;
  const goods = isBuyer(purchase)
    ? visit.t('deal.from', { item: item.name, name: visit.format.name(award?.supplier) })
    : item.name;
  const approvals = <ProposalsToDecide all={proposalsAbout(id, proposals)} />;
  const isUnsent = mayAnswer && !isAnswered(visit, pageData);
  return withHeader(
    {
      back: [visit.linkTo('purchases'), visit.t('navigation.to.purchases')],
      title,
      note: !isOpen && goods !== title && goods,
      isNarrow: true,
    },
    <>
      {isOpen ? <DealCard deal={describePurchase(visit, purchase)} /> : <PurchaseStages of={purchase} />}
      {isBuyer(purchase) && <ExpectedDelivery purchase={purchase} />}
      <Ended purchase={purchase} />
      {!mayAnswer && approvals}
      <MaximumTooLow {...pageData} />
      <Bill {...pageData} invoices={invoices} credit={await loadCredit(visit, pageData)} isWrittenOff={isWrittenOff} />
      <ChangedBills of={billChanges} />
      {mayAnswer ? <Quantity {...pageData} /> : <FinalQuantity {...pageData} />}
      {!isUnsent && <AnswerForm {...pageData} />}
      {!isUnsent && <Price {...pageData} />}
      {/* While the member can answer, approvals come here, so that the quantity follows the price directly. */}
      {mayAnswer && approvals}
      {!showsOtherQuantity && <Prepayment {...pageData} isWrittenOff={isWrittenOff} />}
      {purchase.collection && isBuyer(purchase) && (
        <Card title={visit.t('purchase.collection.title')}>
          <p>{purchase.collection}</p>
          {purchase.phase !== 'CLOSED' && (await loadDismissButton(visit, firm, id, 'goods'))}
        </Card>
      )}
      <Pool {...pageData} />
      <Terms {...pageData} />
      <Wishes {...pageData} />
      <Decline {...pageData} />
      {/* The button comes last, so that it stays in view. */}
      {isUnsent && (
        <AnswerForm {...pageData}>
          <Price {...pageData} isBare />
        </AnswerForm>
      )}
    </>,
  );
}

/** The quantity of the member's last answer or, when it can't answer any more, what it gets. */
const getSavedQuantity = (purchase: MyPurchase) =>
  findAnswerMutation(purchase) ? getAnsweredQuantity(purchase) : getFinalQuantity(purchase);

/** Loads the purchase, with the price of the typed quantity or of the member's last answer. */
export async function loadPurchase(
  visit: MemberVisit,
  firm: Firm,
  id: string,
  typedQuantity: ReturnType<typeof readQuantity>,
) {
  const { data, problem } = await queryWithPrice(visit, firm, id, typedQuantity);
  const { bulkPurchase: purchase, whatWillIPay, association, proposals } = data;
  if (!purchase) return undefined;
  const hasPrice = problem === undefined;
  const isTyped = typeof typedQuantity === 'string' && typedQuantity !== '';
  const quantity = isTyped ? { value: typedQuantity, unit: purchase.item.unit } : getSavedQuantity(purchase);
  const pageData: Parts = {
    firm,
    purchase,
    quantity: hasPrice ? quantity : undefined,
    quote: hasPrice ? whatWillIPay : null,
    // After a refused form, the frame of the page shows the reason already.
    problem: visit.refused ? undefined : problem,
    rules: association?.rules,
  };
  return { pageData, proposals };
}

/**
 * Asks for the purchase and the price of the typed quantity. A quantity has no price if its text is unclear, or if the
 * API refuses it, as it does with half a package. The purchase is then loaded without the quantity, and `problem` has
 * the reason.
 */
async function queryWithPrice(
  visit: MemberVisit,
  firm: Firm,
  id: string,
  typedQuantity: ReturnType<typeof readQuantity>,
) {
  const query = (quantity: string | null) => visit.query(memberDocument, { id, firm: firm.id, quantity });
  const isUnclear = typeof typedQuantity === 'object';
  if (isUnclear) return { data: await query(null), problem: visit.t.refusal(typedQuantity) };
  try {
    return { data: await query(typedQuantity ?? null), problem: undefined };
  } catch (error) {
    const isQuantityRefused = error instanceof QueryFailed && Boolean(typedQuantity);
    if (!isQuantityRefused) throw error;
    const data = await query(null);
    return { data, problem: describeRefusedQuantity(visit, error, data.bulkPurchase) };
  }
}

/** Warns a member whose order would not count at the present price. */
function MaximumTooLow({ purchase: { part: participation, phase, currency, salesTax } }: Parts) {
  const visit = useVisit();
  const { t, format } = visit;
  const order = participation?.commitment;
  if (phase !== 'COMMITTING' || order?.status !== 'BINDING') return null;
  const isPriceAboveMaximum = !order.counts;
  if (!isPriceAboveMaximum) return null;
  const maximum = beforeTax(visit, { salesTax }, `${format.price(order.maximumLandedUnitPrice)} ${currency}`);
  return <Notice tone="bad">{t('purchase.myOrder.maximumTooLow', { maximum })}</Notice>;
}

/** What the member agrees to by its order, in a few sentences. */
export function Terms({ isBare, ...pageData }: Parts & { readonly isBare?: boolean }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { purchase, quote, rules } = pageData;
  if (findAnswerMutation(purchase) !== 'makeCommitment' || !quote) return null;
  const { threshold, commitmentsCloseAt, currency, item } = purchase;
  const maximumPrice = orThrow(getHighestPrice(visit, pageData), 'the highest price of a quoted order');
  const writeWithTax = (price: typeof maximumPrice) => {
    const amount = getTaxFactors(pageData, maximumPrice).withTax.times(price.amount).toDecimalPlaces(6).toFixed();
    return `${format.price({ amount, currency })} ${currency}`;
  };
  const tier = quote.atNextTier;
  const { isRounded } = calculateOrderCeiling(pageData, maximumPrice, quote.quantity.value);
  const sentences = [
    t('purchase.terms.threshold', {
      threshold: format.quantity(threshold.quantity),
      members: threshold.members,
      mine: format.quantity(quote.quantity),
    }),
    t('purchase.terms.price', { price: writeWithTax(maximumPrice), unit: item.unit }),
    tier && t('purchase.terms.tier', { quantity: format.quantity(tier.from), price: writeWithTax(tier.unitPrice) }),
    isRounded && t('purchase.terms.rounded'),
    t('purchase.terms.payment', { days: rules?.paymentDueDays ?? 0 }),
    t('purchase.terms.shortfall'),
    t('purchase.terms.binding', { until: format.lastDay(commitmentsCloseAt) }),
    ...listPrepaymentTerms(visit, quote.prepayment),
  ];
  const list = <Checks of={sentences.map((text) => text && { tone: 'good', text })} />;
  if (!isBare) return <Card title={t('purchase.terms.title')}>{list}</Card>;
  return (
    <details>
      <summary>{t('purchase.terms.title')}</summary>
      {list}
    </details>
  );
}

/** The form with which a member withdraws its answer. A member with nothing to withdraw gets the form to decline. */
function Decline({ firm, purchase }: Parts) {
  const { t } = useVisit();
  const values = { purchaseId: purchase.id, enterpriseId: firm.id };
  if (maySend(purchase, 'withdrawFromPurchase'))
    return (
      <MenuFormWithReason
        title={t(isBuyer(purchase) ? 'purchase.answer.withdrawOrder' : 'purchase.answer.withdrawRequest')}
        submit={t('purchase.answer.withdraw')}
        mutation="withdrawFromPurchase"
        values={values}
        isDangerous
      />
    );
  // While the member can still answer, `AnswerForm` says that it has declined. Afterwards, this notice does.
  if (isDeclined(purchase) && !findAnswerMutation(purchase)) return <Notice>{t('purchase.answer.declined')}</Notice>;
  if (!maySend(purchase, 'declineInvitation') || isDeclined(purchase)) return null;
  return (
    <Row>
      <MenuForm title={t('purchase.answer.decline')} button="plain" mutation="declineInvitation" values={values}>
        <Input name="reason" label={t('common.reason')} options={getDeclineReasons(t)} />
      </MenuForm>
    </Row>
  );
}
