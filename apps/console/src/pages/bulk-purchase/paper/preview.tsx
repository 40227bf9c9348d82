import { Card, Facts, Form, Hidden, Input } from '../../../components';
import { useVisit, type Visit } from '../../../visit';
import { mutationForYes, type PaperAnswer } from './answers';
import type { StaffPurchase } from '../staff/data';
import { mapKeys } from 'es-toolkit';
import { PlannedQuantity } from '../planned-quantity';

interface PreviewProps {
  readonly purchase: StaffPurchase;
  readonly answers: readonly PaperAnswer[];
  /** The page to show afterwards. */
  readonly then: string;
}

/** Names each answer that is going to be saved, and asks for the photos of the signed list. */
export function PaperPreview({ purchase, answers, then }: PreviewProps) {
  const visit = useVisit();
  const { t } = visit;
  const { id, termsVersion, phase, item } = purchase;
  const count = answers.length;
  return (
    <Card
      title={t('purchase.onPaper.answerCount', { count })}
      note={phase === 'COMMITTING' && t('purchase.onPaper.approvalHelp')}
    >
      <Form
        mutation={mutationForYes(phase)}
        // Members can't open the photos of a signed list, since it shows what the others buy.
        values={{ purchaseId: id, termsVersion, isSignedList: 'true' }}
        submit={t('purchase.onPaper.submit', { count })}
        done={t('purchase.onPaper.done', { count })}
        then={then}
      >
        <Facts of={answers.map((answer) => [getMemberName(visit, answer), inWords(visit, answer, item.unit)])} />
        {answers.map((answer, place) => (
          // Each row is a request of its own, see `splitIntoRequests`.
          <>
            <Hidden values={mapKeys(toFields(visit, answer, item.unit), (_, name) => `each..${place}.${name}`)} />
            <PlannedQuantity
              row={`each..${place}.`}
              label={getMemberName(visit, answer)}
              purchase={purchase}
              member={answer.member}
            />
          </>
        ))}
        <Input name="evidence" label={t('purchase.onPaper.photo')} hint={t('purchase.onPaper.photoHint')} required />
      </Form>
    </Card>
  );
}

const getMemberName = ({ format }: Visit, { member }: PaperAnswer): string => format.name(member.enterprise);

function inWords({ t, format }: Visit, { quantity, price }: PaperAnswer, unit: string): string {
  if (!quantity) return t('purchase.onPaper.declined');
  const amount = format.quantity(quantity);
  return price ? t('purchase.onPaper.atMost', { amount, price: format.perUnit(price, unit) }) : amount;
}

function toFields(visit: Visit, answer: PaperAnswer, unit: string): Record<string, string | undefined> {
  const { t, format } = visit;
  const { member, mutation, quantity, price } = answer;
  return {
    do: mutation,
    about: getMemberName(visit, answer),
    enterpriseId: member.enterprise?.id,
    // Zero stands for a no if the row is refused and shown again.
    'quantity.value': quantity ? format.typed(quantity.value) : '0',
    'quantity.unit': unit,
    'maximumLandedUnitPrice.amount': price && format.typed(price.amount),
    'maximumLandedUnitPrice.currency': price?.currency,
    // Members choose a reason from a list if they decline, and write one if they take an answer back.
    reason: mutation === 'declineInvitation' ? 'OTHER' : t('purchase.onPaper.declineReason'),
    declines: mutation === 'withdrawFromPurchase' ? 'OTHER' : undefined,
    ...(mutation === 'registerDemand' && keptWishes(visit, answer)),
  };
}

/** A new request replaces the whole of the earlier one. What the list does not ask for is sent again, if it still fits. */
function keptWishes({ format }: Visit, { member: { demand }, quantity }: PaperAnswer) {
  const { flexibleMaximum: most, maximumUnitPrice: price } = demand ?? {};
  const fits = most && Number(most.value) >= Number(quantity?.value);
  return {
    ...(fits && { 'flexibleMaximum.value': format.typed(most.value), 'flexibleMaximum.unit': most.unit }),
    ...(price && {
      'maximumUnitPrice.amount': format.typed(price.amount),
      'maximumUnitPrice.currency': price.currency,
    }),
  };
}
