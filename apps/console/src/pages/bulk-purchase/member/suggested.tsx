// A member can suggest a joint action, such as "Who else needs sugar?", and others answer "Me too". Once officers have
// opened the purchase, this form on Home requests or orders the answered quantity with one tap.
import { calculateOrderCeiling } from '@jointly/kernel';
import { Field, Form, Hidden } from '../../../components';
import type { SuggestedForm } from '../../../parts/suggestions/opened.query';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { buildHiddenValues, findAnswerMutation } from './answer';
import { loadPurchase, Terms } from './member';
import type { Parts } from './member.query';
import { dealInWords, describePurchase } from '../../../parts/deals/deal';

/** The form leads to the purchase's page, which says whether the order counts, and what to pay in advance. */
export const suggestedOrder: SuggestedForm = async (visit, firm, id, opened) => {
  const pageData = (await loadPurchase(visit, firm, id, opened.quantity?.value))?.pageData;
  const mutation = pageData && findAnswerMutation(pageData.purchase);
  if (!mutation) return null;
  const submit = nameButton(visit, pageData);
  if (!opened.quantity || !submit) return <AskForQuantity {...pageData} />;
  return (
    <>
      <Form
        mutation={mutation}
        values={{ purchaseId: id, enterpriseId: firm.id }}
        unguarded="confirmsShown"
        then={visit.linkAs(firm.id, 'purchases', id)}
        submit={submit}
      >
        <p>{dealInWords(visit, describePurchase(visit, pageData.purchase))}</p>
        <Hidden
          values={{
            ...buildHiddenValues(visit, pageData),
            'quantity.value': visit.format.typed(opened.quantity.value),
          }}
        />
      </Form>
      <Terms {...pageData} isBare />
    </>
  );
};

/**
 * Writes the text of the button. For an order, it names the most that the member pays, at the same price that the form
 * sends. Returns undefined if there is no quantity or no price for it.
 */
function nameButton({ t, format }: MemberVisit, pageData: Parts): string | undefined {
  const { purchase, quote, quantity } = pageData;
  if (!quantity) return undefined;
  const amount = format.quantity(quantity);
  if (findAnswerMutation(purchase) === 'registerDemand') return t('suggestion.opened.request', { amount });
  if (!quote) return undefined;
  const { maximumTotal } = calculateOrderCeiling(pageData, quote.highest.unitPrice, quantity.value);
  const total = format.money({ amount: maximumTotal.toFixed(), currency: purchase.currency });
  return t('suggestion.opened.order', { amount, total });
}

/** Leads to the purchase's page, where the member sees the price before it orders. */
function AskForQuantity({ firm, purchase: { id, item, packSize } }: Parts) {
  const { unit } = item;
  const { t, format, linkAs } = useMemberVisit();
  const hint = packSize && t('purchase.answer.packSize', { size: format.quantity({ value: packSize, unit }) });
  return (
    <form method="get" action={linkAs(firm.id, 'purchases', id)} class="form">
      <p>{t('suggestion.opened.askAgain')}</p>
      <Hidden values={{ for: firm.id }} />
      <Field type="decimal" name="quantity" label={t('purchase.fields.quantity', { unit })} hint={hint} required />
      <button>{t('purchase.answer.showPrice')}</button>
    </form>
  );
}
