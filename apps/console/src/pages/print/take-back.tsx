import { FoldedForm, ReasonField } from '../../forms';
import type { MemberVisit } from '../../visit';

interface Props {
  readonly visit: MemberVisit;
  /** The id of the payment. */
  readonly id: string;
}

/** The parameter of a receipt's address with which the form to take the payment back is open. */
const parameter = 'wrong';

/** A link to the form below. */
export function WrongPaymentLink({ visit: { t, linkTo }, id }: Props) {
  const receipt = linkTo('print', 'receipt', id);
  return (
    <a class="no-print" href={`${receipt}${receipt.includes('?') ? '&' : '?'}${parameter}=#${parameter}`}>
      {t('money.reversal.title')}
    </a>
  );
}

/** Takes back a payment that was entered wrongly, once another person agrees. */
export function TakeBack({ visit: { t, linkTo, address }, id }: Props) {
  return (
    <section class="no-print" id={parameter}>
      <FoldedForm
        mutation="reverseItem"
        title={t('money.reversal.title')}
        isOpen={address.searchParams.has(parameter)}
        values={{ itemId: id }}
        then={linkTo('money')}
        class="line"
      >
        <ReasonField />
        <button>{t('money.reversal.submit')}</button>
        <p class="small wide">{t('money.reversal.help')}</p>
      </FoldedForm>
    </section>
  );
}
