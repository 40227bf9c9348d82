// An officer enters what members said by phone into a grid, with one row for each member. This file has a row's fields
// for each kind of answer: a basket in a round, an order in a purchase, a promise to sell, a pledge or a booking.
import { maxBy, range } from 'es-toolkit';
import { Decimal } from '@jointly/kernel';
import { Hidden, Input, showsNextRow } from '../../components';
import { useVisit } from '../../visit';
import { NameField } from './name-field';
import type { Sheet } from './query';
import type { GridRow } from './rows';
import { listPaths } from './typed';
import { beforeTax } from '../../parts/money/registered';

/**
 * `sheet` describes the joint action. `path` begins the names of the row's fields. `order` is the earlier answer that
 * the row corrects, if any.
 */
type Props = GridRow & { readonly sheet: Sheet };

/** `expected: null` turns off the question about a figure that is far from the earlier one, which may be wrong. */
const figureProps = { required: false, expected: null } as const;

/** Up to this many articles each get a field. With more, the officer types an article's name on each line. */
const mostListedArticles = 6;
const linesAtOnce = 6;

const ListedArticles = ({ sheet, path, order }: Props) => (
  <div class="weights">
    {sheet.articles.choices.map(({ id, name }, index) => (
      <>
        <Hidden values={{ [`${path}.lines.${index}.article`]: id }} />
        <Input
          name={`${path}.lines.${index}.quantity`}
          label={name}
          value={order?.lines.find(({ code }) => code === id)?.quantity.value}
          {...figureProps}
        />
      </>
    ))}
  </div>
);

function NamedArticles({ sheet: { articles }, path, order }: Props) {
  const { t, refused } = useVisit();
  // The button for more articles saves nothing. The form comes back as `refused`, and gets further empty lines.
  const asksForMore = refused?.form.get('ask') === path;
  const typedCount = refused ? listPaths(refused.form, `${path}.lines`).length : 0;
  const count = (typedCount || (order?.lines.length ?? 0) + linesAtOnce) + (asksForMore ? linesAtOnce : 0);
  return (
    <div class="call-lines">
      {range(count).map((index) => (
        <div class="pair">
          <div>
            <NameField
              path={`${path}.lines.${index}`}
              field="article"
              names={articles}
              value={articles.findName(order?.lines[index]?.code)}
            />
          </div>
          <Input
            name={`${path}.lines.${index}.quantity`}
            label={t('common.quantity')}
            placeholder={showsNextRow}
            value={order?.lines[index]?.quantity.value}
            {...figureProps}
          />
        </div>
      ))}
      <button name="ask" value={path} formNoValidate formAction={`#${path}`} class="quiet">
        {t('phone.moreArticles')}
      </button>
    </div>
  );
}

const Basket = (props: Props) =>
  props.sheet.articles.choices.length > mostListedArticles ? (
    <NamedArticles {...props} />
  ) : (
    <ListedArticles {...props} />
  );

/** Suggests the member's own price as its maximum, rounded up. If it has none, the highest price is suggested. */
function suggestMaximum(prices: Sheet['prices'], memberId: string | undefined): string | undefined {
  const price =
    prices.find(({ enterprise }) => enterprise?.id === memberId) ??
    maxBy(prices, ({ unitPrice }) => Number(unitPrice.amount));
  return price && new Decimal(price.unitPrice.amount).toFixed(2, Decimal.ROUND_UP);
}

function Commitment({ sheet: { unit, currency, prices, salesTax }, path, memberId, order }: Props) {
  const visit = useVisit();
  const { t } = visit;
  const { quantity, price } = order?.lines[0] ?? {};
  return (
    <div class="pair">
      <Input
        name={`${path}.quantity`}
        label={t('purchase.fields.quantity', { unit })}
        unit={unit}
        value={quantity}
        {...figureProps}
      />
      <Input
        name={`${path}.maximumLandedUnitPrice`}
        label={beforeTax(visit, { salesTax }, t('phone.maximum', { currency, unit }))}
        currency={currency}
        value={price ?? suggestMaximum(prices, memberId)}
        {...figureProps}
      />
    </div>
  );
}

function Promised({ sheet: { unit, currency, grades }, path, order }: Props) {
  const { t } = useVisit();
  return grades.map((grade, index) => {
    const { quantity, price } = order?.lines.find(({ code }) => code === grade) ?? {};
    const line = `${path}.promised.${index}`;
    const label = grades.length > 1 ? `${grade} (${unit})` : t('purchase.fields.quantity', { unit });
    return (
      <div class="pair">
        <Hidden values={{ [`${line}.grade`]: grade }} />
        <Input name={`${line}.quantity`} label={label} unit={unit} value={quantity} {...figureProps} />
        <Input
          name={`${line}.leastPrice`}
          label={t('phone.least')}
          currency={currency}
          value={price}
          {...figureProps}
        />
      </div>
    );
  });
}

function Pledge({ sheet: { currency, fixedPledge }, path, order }: Props) {
  const { t, format } = useVisit();
  const hint = fixedPledge && t('fair.join', { total: format.money(fixedPledge) });
  return <Input name={`${path}.amount`} currency={currency} value={order?.amount} hint={hint} {...figureProps} />;
}

function Booking({ sheet, path, order }: Props) {
  const { t } = useVisit();
  return (
    <div class="inline">
      <Hidden values={{ [`${path}.corrects`]: order?.proposal?.status === 'OPEN' ? order.proposal.id : undefined }} />
      <Input name={`${path}.start`} label={t('phone.start')} value={order?.start} />
      <Input name={`${path}.end`} label={t('phone.end')} value={order?.end} />
      {sheet.hasPieces && (
        <Input name={`${path}.pieces`} label={t('change.field.pieces')} value={order?.pieces} inputMode="numeric" />
      )}
    </div>
  );
}

export const fieldsByKind = {
  BASKET: Basket,
  COMMITMENT: Commitment,
  PROMISE: Promised,
  PLEDGE: Pledge,
  BOOKING: Booking,
};
