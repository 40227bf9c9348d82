// A member has answered "Me too" to a suggestion to sell together, and officers have opened the sale. This form on Home
// promises the answered quantity with one tap. If the quantity or the buyer's price is unknown, it has fields instead.
import { Form, Hidden } from '../../components';
import type { SuggestedForm } from '../../parts/suggestions/opened.query';
import { findKnownPrice, PromiseFields } from './promise';
import { saleDocument } from './query';
import { TermFacts } from './terms';
import { dealInWords, describeSale } from '../../parts/deals/deal';

/** The buyer's price is sent as the lowest price that the member accepts, so the promise never binds it to less. */
export const suggestedPromise: SuggestedForm = async (visit, firm, id, { quantity }) => {
  const { query, t, format } = visit;
  const { jointSale: sale } = await query(saleDocument, { id, firm: firm.id });
  if (!sale) return null;
  const [grade = ''] = sale.terms.grades;
  const price = findKnownPrice(sale);
  const deal = describeSale(visit, sale);
  const isComplete = quantity && price;
  const submit = isComplete
    ? t('suggestion.opened.promise', {
        amount: format.quantity(quantity),
        price: format.quoted(price),
        unit: quantity.unit,
      })
    : t('sale.promise.submit', { firm: firm.name });
  return (
    <>
      <Form
        mutation="promiseToSell"
        values={{ saleId: id, enterpriseId: firm.id }}
        unguarded="confirmsShown"
        submit={submit}
      >
        <p>
          {dealInWords(visit, deal)} {deal.note}
        </p>
        {isComplete ? (
          <Hidden
            values={{
              'promised.0.grade': grade,
              'promised.0.quantity.value': format.typed(quantity.value),
              'promised.0.quantity.unit': quantity.unit,
              'promised.0.leastPrice.amount': format.typed(price.amount),
              'promised.0.leastPrice.currency': price.currency,
            }}
          />
        ) : (
          <PromiseFields sale={sale} promised={[{ grade, quantity, leastPrice: undefined }]} />
        )}
      </Form>
      <small>{t(isComplete ? 'suggestion.opened.promiseTerms' : 'sale.promise.terms')}</small>
      <TermFacts terms={sale.terms} />
    </>
  );
};
