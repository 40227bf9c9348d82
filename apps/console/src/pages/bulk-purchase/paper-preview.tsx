import { EvidenceField, MutationForm } from '../../forms';
import { joinWithCommas } from '../../texts/join-with-commas';
import { useVisit } from '../../visit';
import { mutationForYes, type PaperAnswer } from './paper-answers';
import type { StaffPurchase } from './staff.query';

interface PreviewProps {
  readonly purchase: StaffPurchase;
  readonly answers: readonly PaperAnswer[];
  /** The page to show afterwards. */
  readonly then: string;
}

/** Names each answer that is going to be saved, and asks for the photo of the signed list. */
export function PaperPreview({ purchase, answers, then }: PreviewProps) {
  const { t } = useVisit();
  const { id, termsVersion, phase } = purchase;
  return (
    <section class="no-print">
      <h2>{t('purchase.onPaper.answerCount', { count: answers.length })}</h2>
      <MutationForm mutation={mutationForYes(phase)} then={then} values={{ purchaseId: id, termsVersion }}>
        <ul class="rows">
          {answers.map((answer, place) => (
            <AnswerToSave answer={answer} place={place} purchase={purchase} />
          ))}
        </ul>
        <div class="line">
          {/* Members can't open this photo, since it shows what the others buy. */}
          <input type="hidden" name="isSignedList" value="true" />
          <EvidenceField label={t('purchase.onPaper.photo')} required />
          <button class="do">{t('common.save')}</button>
          {phase === 'COMMITTING' && <p class="small wide">{t('purchase.onPaper.approvalHelp')}</p>}
        </div>
      </MutationForm>
    </section>
  );
}

interface AnswerProps {
  readonly answer: PaperAnswer;
  readonly place: number;
  readonly purchase: StaffPurchase;
}

/** One answer in words, with the fields that send it. */
function AnswerToSave({ answer, place, purchase: { item, currency } }: AnswerProps) {
  const { t, format } = useVisit();
  const { member, mutation, quantity, price } = answer;
  const name = member.enterprise?.name ?? t('common.erasedName');
  const atMost =
    price &&
    t('approval.maximumPrice', {
      price: `${format.price(price)} ${t('common.currencyPerUnit', { currency, unit: item.unit })}`,
    });
  const fields = {
    do: mutation,
    about: name,
    enterpriseId: member.enterprise?.id,
    // Zero stands for a no if the row is refused and shown again.
    'quantity.value': quantity ? format.typed(quantity.value) : '0',
    'quantity.unit': item.unit,
    'maximumLandedUnitPrice.amount': price && format.typed(price.amount),
    'maximumLandedUnitPrice.currency': price && currency,
    // Members choose a reason from a list if they decline, and write one if they take an answer back.
    reason: mutation === 'declineInvitation' ? 'OTHER' : t('purchase.onPaper.declineReason'),
    declines: mutation === 'withdrawFromPurchase' && 'OTHER',
  };
  return (
    <li>
      <b>{name}</b>
      <span>
        {quantity ? joinWithCommas(format.quantity(quantity), atMost) : t('purchase.onPaper.declined')}
        {/* Each row is a request of its own, see `requestsIn`. */}
        {Object.entries(fields).map(
          ([field, value]) => value && <input type="hidden" name={`each..${place}.${field}`} value={value} />,
        )}
      </span>
    </li>
  );
}
