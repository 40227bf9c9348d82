// The parts of a card that tells a member how to pay, be it the association or another member.
import { renderSVG } from 'uqr';
import { Figure } from '../../components';
import { countDecimals } from '../../texts/decimals';
import { useVisit } from '../../visit';
import type { ToPay } from './to-pay.query';

export function AmountToPay({ amount, mayCopy }: Pick<ToPay, 'amount'> & { readonly mayCopy: boolean }) {
  const { t, format } = useVisit();
  // The amount is copied without thousands separators, for pasting into a banking app.
  const plainAmount = format.number(amount.amount, {
    numberingSystem: 'latn',
    useGrouping: false,
    minimumFractionDigits: countDecimals(amount.amount),
  });
  return (
    <div class="to-copy">
      <Figure value={amount} />
      {mayCopy && <Copy label={t('common.amount')} text={plainAmount} />}
    </div>
  );
}

/** A folded QR code, from which a banking app fills in the transfer. */
export const PaymentQrCode = ({ text }: { readonly text: string }) => (
  <details>
    <summary>{useVisit().t('money.pay.scan')}</summary>
    <div dangerouslySetInnerHTML={{ __html: renderSVG(text, { ecc: 'M', border: 4, pixelSize: 1 }) }} />
  </details>
);

type CopyProps = Readonly<Record<'label' | 'text', string>>;

export const Detail = ({ label, text, shown = text }: CopyProps & { readonly shown?: string }) => (
  <div class="to-copy">
    <p>
      <small>{label}</small> <b>{shown}</b>
    </p>
    <Copy label={label} text={text} />
  </div>
);

function Copy({ label, text }: CopyProps) {
  const { t } = useVisit();
  const copyLabel = t('money.pay.copy');
  return (
    <button
      type="button"
      class="quiet"
      data-copy={text}
      data-copied={t('money.pay.copied')}
      aria-label={`${copyLabel} ${label}`}
    >
      {copyLabel}
    </button>
  );
}
