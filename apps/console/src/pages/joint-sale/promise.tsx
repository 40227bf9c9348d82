import { MoneyField, MutationForm, QuantityField } from '../../forms';
import { useVisit, type Firm } from '../../visit';
import type { Sale } from './query';

interface PromiseProps {
  readonly firm: Firm;
  readonly sale: Sale;
}

/** The member's promise for each grade. A new promise replaces the earlier one. */
export function MyPromise({ firm, sale: { id, item, terms, currency, part } }: PromiseProps) {
  const { t, format } = useVisit();
  const hasPromised = (part?.promised.length ?? 0) > 0;
  return (
    <section>
      <h2>{hasPromised ? t('sale.myPromise') : t('sale.promise.title')}</h2>
      <p class="small">{t('sale.promise.terms')}</p>
      <MutationForm mutation="promiseToSell" values={{ saleId: id, enterpriseId: firm.id }}>
        {terms.grades.map((grade, index) => {
          const { quantity, leastPrice } = part?.promised.find((one) => one.grade === grade) ?? {};
          const name = `promised.${index}`;
          return (
            <fieldset class="line">
              <legend>{grade}</legend>
              <input type="hidden" name={`${name}.grade`} value={grade} />
              <QuantityField
                name={`${name}.quantity`}
                label={item.unit}
                unit={item.unit}
                value={quantity && format.typed(quantity.value)}
              />
              <MoneyField
                name={`${name}.leastPrice`}
                label={t('sale.promise.minimumPrice', {
                  per: t('common.currencyPerUnit', { currency, unit: item.unit }),
                })}
                currency={currency}
                value={leastPrice ? format.typed(leastPrice.amount) : undefined}
              />
            </fieldset>
          );
        })}
        <button class="do">
          {t(hasPromised ? 'sale.promise.submitChange' : 'sale.promise.submit', { firm: firm.name })}
        </button>
      </MutationForm>
    </section>
  );
}
