// A member's forms in a joint sale. With the first, the member promises to deliver goods. With the second, it answers
// when the last day for deliveries was moved.
import { readParameter } from '../../address/parameters';
import { maySend } from '../../api/mutations';
import { Button, Card, FieldGroup, Form, Hidden, Input, MenuForm, MutationForm, Notice, Row } from '../../components';
import type { GivenFigure } from '../../components/expected';
import { useVisit, type Firm, type Visit } from '../../visit';
import type { Sale } from './query';
import { findForGrade } from './grades';

interface PromiseFieldsProps {
  readonly sale: Pick<Sale, 'item' | 'currency'> & {
    readonly terms: { readonly grades: readonly string[] };
    readonly gatePrices: readonly Pick<Sale['gatePrices'][number], 'prices'>[];
  };
  readonly promised:
    | readonly { readonly grade: string; readonly quantity: GivenFigure; readonly leastPrice: GivenFigure }[]
    | undefined;
}

/** The fields of a promise: for each grade, the quantity to deliver and the lowest price that the member accepts. */
export function PromiseFields({ sale: { item, terms, currency, gatePrices }, promised }: PromiseFieldsProps) {
  const { t } = useVisit();
  const { unit } = item;
  // The person has to confirm a figure that is far from `expected`. With null, nothing is compared.
  return terms.grades.map((grade, index) => {
    const { quantity, leastPrice } = findForGrade(promised, grade) ?? {};
    const name = `promised.${index}`;
    return (
      <FieldGroup label={grade}>
        <Hidden values={{ [`${name}.grade`]: grade }} />
        <Input
          name={`${name}.quantity`}
          label={t('purchase.fields.quantity', { unit })}
          unit={unit}
          value={quantity}
          expected={null}
        />
        <Input
          name={`${name}.leastPrice`}
          label={t('sale.promise.minimumPrice', { per: t('common.currencyPerUnit', { currency, unit }) })}
          currency={currency}
          value={leastPrice}
          expected={findForGrade(gatePrices.at(-1)?.prices, grade)?.unitPrice ?? null}
        />
      </FieldGroup>
    );
  });
}

interface PromiseProps {
  readonly firm: Firm;
  readonly sale: Sale;
}

/** Returns the buyer's first price, if the sale was opened with a known buyer. Only such a sale has `promisesDueAt`. */
export function findKnownPrice({ promisesDueAt, offers, currency }: Sale) {
  const price = promisesDueAt && offers.length === 1 ? offers[0]?.prices[0]?.unitPrice : undefined;
  return price?.currency === currency ? price : undefined;
}

/**
 * Returns the values with which a new promise begins. The quantity is that of the address, or else the `answered` one
 * of a suggestion. The buyer's price is filled in only if there is one grade, since the row of a grade that is not
 * promised must stay empty.
 */
function suggestPromise(visit: Visit, sale: Sale, answered: string | undefined) {
  const { unit } = sale.item;
  const [grade = '', otherGrade] = sale.terms.grades;
  const text = readParameter(visit, 'quantity');
  const value = text ? visit.format.read(text, { unit }) : answered;
  const quantity = typeof value === 'string' ? { value, unit } : undefined;
  return [{ grade, quantity, leastPrice: otherGrade ? undefined : findKnownPrice(sale) }];
}

/** The form for the member's promise. A new promise replaces the earlier one, and an empty promise withdraws it. */
export function MyPromise({ firm, sale, answered }: PromiseProps & { readonly answered: string | undefined }) {
  const visit = useVisit();
  const { t } = visit;
  const hasPromised = (sale.part?.promised.length ?? 0) > 0;
  const values = { saleId: sale.id, enterpriseId: firm.id };
  return (
    <>
      <MutationForm
        mutation="promiseToSell"
        values={values}
        class="stack"
        buttons={
          <div class="checkout">
            <Button look="primary">
              {t(hasPromised ? 'sale.promise.submitChange' : 'sale.promise.submit', { firm: firm.name })}
            </Button>
          </div>
        }
      >
        <Card title={hasPromised && t('sale.myPromise')}>
          <PromiseFields
            sale={sale}
            promised={hasPromised ? sale.part?.promised : suggestPromise(visit, sale, answered)}
          />
          <small>{t('sale.promise.terms')}</small>
        </Card>
      </MutationForm>
      {hasPromised && (
        <MenuForm
          title={t('sale.withdraw.promise')}
          isDangerous
          mutation="promiseToSell"
          values={{ ...values, form: 'withdraw' }}

          done={t('sale.withdraw.promiseDone')}
        />
      )}
    </>
  );
}

/** Tells the member that the last day for deliveries has moved, and lets it keep or withdraw its promise. */
export function MovedDate({ firm, sale }: PromiseProps) {
  const { t, format } = useVisit();
  // MAY_WITHDRAW: the deadline is later, and the promise holds unless the member withdraws it. MUST_AGREE: the deadline
  // is earlier, and binds the member only once it agrees. WITHDRAWN: the member has withdrawn its promise.
  const standing = sale.part?.dateStanding;
  if (!standing || !sale.contract) return null;
  const text = t(`sale.moved.${standing}`, { day: format.lastDay(sale.contract.deliveryDueAt) });
  if (!maySend(sale, 'answerSaleDate')) return standing === 'WITHDRAWN' && <Notice>{text}</Notice>;
  const buildValues = (keepsPromise: string) => ({ saleId: sale.id, enterpriseId: firm.id, keepsPromise });
  return (
    <Card title={t('sale.moved.title')} note={text}>
      <Row>
        {standing !== 'MAY_WITHDRAW' && (
          <Form mutation="answerSaleDate" values={buildValues('true')} submit={t('sale.moved.agree')} />
        )}
        {standing !== 'WITHDRAWN' && (
          <MenuForm
            title={t('sale.moved.withdraw')}
            note={text}
            button="plain"
            isDangerous
            mutation="answerSaleDate"
            values={buildValues('false')}
          />
        )}
      </Row>
    </Card>
  );
}
