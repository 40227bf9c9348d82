import { Card, FieldGroup, Form, Hidden, Input } from '../../components';
import { useVisit, type Firm } from '../../visit';
import type { Sale } from './query';
import { inGrade } from './grades';

interface PromiseProps {
  readonly firm: Firm;
  readonly sale: Sale;
}

/** The member's promise for each grade. A new promise replaces the earlier one. */
export function MyPromise({ firm, sale: { id, item, terms, currency, part, gatePrices } }: PromiseProps) {
  const { t } = useVisit();
  const hasPromised = (part?.promised.length ?? 0) > 0;
  return (
    <Card title={t(hasPromised ? 'sale.myPromise' : 'sale.promise.title')} note={t('sale.promise.terms')}>
      <Form
        mutation="promiseToSell"
        values={{ saleId: id, enterpriseId: firm.id }}
        submit={t(hasPromised ? 'sale.promise.submitChange' : 'sale.promise.submit', { firm: firm.name })}
      >
        {terms.grades.map((grade, index) => {
          const { quantity, leastPrice } = inGrade(part?.promised, grade) ?? {};
          const name = `promised.${index}`;
          return (
            <FieldGroup label={grade}>
              <Hidden values={{ [`${name}.grade`]: grade }} />
              <Input
                name={`${name}.quantity`}
                label={t('purchase.fields.quantity', { unit: item.unit })}
                unit={item.unit}
                value={quantity}
              />
              <Input
                name={`${name}.leastPrice`}
                label={t('sale.promise.minimumPrice', {
                  per: t('common.currencyPerUnit', { currency, unit: item.unit }),
                })}
                currency={currency}
                value={leastPrice}
                expected={leastPrice ?? inGrade(gatePrices.at(-1)?.prices, grade)?.unitPrice}
              />
            </FieldGroup>
          );
        })}
      </Form>
    </Card>
  );
}
