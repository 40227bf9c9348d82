// The parts of an order form: a row for each product with its quantity, and the total at the foot of the screen. A
// button with the name `ask` saves nothing: it shows the page again with the prices for what was typed. The attributes
// `data-count`, `data-whole`, `data-figure` and `data-now` are read by the scripts in browser/.
import type { ComponentChildren } from 'preact';
import type { Money } from '../texts/formatter';
import { useVisit } from '../visit';
import { Figure } from './figures';
import { classes, Icon } from './icon';
import type { WithChildren } from './layout';

/** The id of the button that the script presses when a quantity has changed, to update the prices. */
export const updateButtonId = 'update';

interface ProductProps extends WithChildren {
  /** What the buttons send after "less:" or "more:". */
  readonly id: string;
  readonly title: string;
  /** The field of the quantity. */
  readonly name: string;
  readonly quantity: string;
  /** The quantity as decimal text. It is undefined if what was typed is unclear. */
  readonly figure: string | undefined;
  /** Quantities are multiples of this. With it, the script counts the taps on + and − itself. */
  readonly step: string;
  readonly amount?: string | undefined;
  readonly error?: string | undefined;
}

/**
 * One product with its quantity between a − and a + button. It belongs in a `Card` with `isFlush`. The children
 * describe the product.
 */
export function Product({ id, title, name, quantity, figure, step, amount, error, children }: ProductProps) {
  const { t } = useVisit();
  const fieldId = `product-${encodeURIComponent(id)}`;
  const button = (direction: 'less' | 'more') => (
    <button
      id={`${fieldId}-${direction}`}
      name="ask"
      value={`${direction}:${id}`}
      data-count={direction === 'less' ? `-${step}` : step}
      data-whole
      aria-label={t(`checkout.${direction}`, { name: title })}
    >
      <Icon name={direction === 'less' ? 'less' : 'add'} />
    </button>
  );
  return (
    <div class={classes('product', Boolean(amount) && 'chosen')}>
      <div>
        <label for={fieldId}>{title}</label>
        {children}
        {error && (
          <p class="error" id={`${fieldId}-error`}>
            {error}
          </p>
        )}
      </div>
      <div>
        <div class="stepper">
          {button('less')}
          <input
            id={fieldId}
            name={name}
            value={quantity}
            placeholder="0"
            inputMode="decimal"
            autocomplete="off"
            data-now={updateButtonId}
            data-figure={figure}
            {...(error && { 'aria-invalid': true, 'aria-describedby': `${fieldId}-error` })}
          />
          {button('more')}
        </div>
        {amount && <small>{amount}</small>}
      </div>
    </div>
  );
}

interface CheckoutProps extends WithChildren {
  readonly label: string;
  /** Unknown while a quantity is wrong. */
  readonly total: Money | undefined;
  readonly saving?: ComponentChildren;
}

/** The bar with the total at the foot of the screen. The children are its buttons. */
export const Checkout = ({ label, total, saving, children }: CheckoutProps) => (
  <div class="checkout">
    <div class="row ends">
      <div>
        <small>{label}</small>
        <Figure value={total ?? '–'} />
      </div>
      {saving && <p class="saving">{saving}</p>}
    </div>
    {children}
  </div>
);
