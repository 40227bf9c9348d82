import { Card, Facts, Form, Hidden, Input } from '../../../components';
import { useVisit, type Visit } from '../../../visit';
import { mutationForYes, type PaperAnswer } from './answers';
import type { StaffPurchase } from '../staff/data';
import { mapKeys } from 'es-toolkit';
import { PlannedQuantity } from '../planned-quantity';
import { beforeTax } from '../../../parts/money/registered';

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
  const { id, termsVersion, phase } = purchase;
  const count = answers.length;
  return (
    <Card
      title={t('purchase.onPaper.answerCount', { count })}
      note={phase === 'COMMITTING' && t('purchase.onPaper.approvalHelp')}
    >
      <Form
        mutation={mutationForYes(phase)}
        unguarded="confirmsShown"
        // `isSignedList` keeps members from opening the photos, since the list shows what the others buy.
        values={{ purchaseId: id, termsVersion, isSignedList: 'true' }}
        submit={t('purchase.onPaper.submit', { count })}
        done={t('purchase.onPaper.done', { count })}
        then={then}
      >
        <Hidden values={{ 'notice.waiting': t('purchase.onPaper.done', { count }) }} />
        <Facts of={answers.map((answer) => [getMemberName(visit, answer), describeAnswer(visit, answer, purchase)])} />
        {answers.map((answer, index) => (
          // Fields that begin with `each..<number>.` are sent as a request of their own; see `splitIntoRequests`.
          <AnswerFields purchase={purchase} answer={answer} prefix={`each..${index}.`} />
        ))}
        <Input name="evidence" label={t('purchase.onPaper.photo')} hint={t('purchase.onPaper.photoHint')} required />
      </Form>
    </Card>
  );
}

interface AnswerFieldsProps {
  readonly purchase: StaffPurchase;
  readonly answer: PaperAnswer;
  /** What stands before the name of each field. */
  readonly prefix: string;
}

/** The hidden fields that send one member's answer. */
function AnswerFields({ purchase, answer, prefix }: AnswerFieldsProps) {
  const visit = useVisit();
  const fields = buildHiddenFields(visit, answer, purchase.item.unit);
  return (
    <>
      <Hidden values={mapKeys(fields, (_value, name) => `${prefix}${name}`)} />
      <PlannedQuantity row={prefix} label={getMemberName(visit, answer)} purchase={purchase} member={answer.member} />
    </>
  );
}

const getMemberName = ({ format }: Visit, { member }: PaperAnswer): string => format.name(member.enterprise);

function describeAnswer(visit: Visit, { quantity, price }: PaperAnswer, purchase: PreviewProps['purchase']): string {
  const { t, format } = visit;
  if (!quantity) return t('purchase.onPaper.declined');
  const amount = format.quantity(quantity);
  return price
    ? t('purchase.onPaper.atMost', {
        amount,
        price: beforeTax(visit, purchase, format.perUnit(price, purchase.item.unit)),
      })
    : amount;
}

function buildHiddenFields(visit: Visit, answer: PaperAnswer, unit: string): Record<string, string | undefined> {
  const { t, format } = visit;
  const { member, mutation, quantity, price } = answer;
  return {
    // `do` names the row's mutation, and `about` names the row in a refusal.
    do: mutation,
    about: getMemberName(visit, answer),
    enterpriseId: member.enterprise?.id,
    // A "no" is sent with the quantity zero, so that the table shows it as a "no" again if the row is refused.
    'quantity.value': quantity ? format.typed(quantity.value) : '0',
    'quantity.unit': unit,
    'maximumLandedUnitPrice.amount': price && format.typed(price.amount),
    'maximumLandedUnitPrice.currency': price?.currency,
    // `declineInvitation` takes its reason as a code. `withdrawFromPurchase` takes a text, and the code in `declines`.
    reason: mutation === 'declineInvitation' ? 'OTHER' : t('purchase.onPaper.declineReason'),
    declines: mutation === 'withdrawFromPurchase' ? 'OTHER' : undefined,
    ...(mutation === 'registerDemand' && repeatEarlierWishes(visit, answer)),
  };
}

/**
 * Returns the fields that repeat the member's earlier highest price and largest quantity (`flexibleMaximum`). The paper
 * does not ask for them, but a new request replaces the whole of the earlier one. The largest quantity is dropped if it
 * is below the new quantity.
 */
function repeatEarlierWishes({ format }: Visit, { member: { demand }, quantity }: PaperAnswer) {
  const fields: Record<string, string> = {};
  const flexibleMaximum = demand?.flexibleMaximum;
  if (flexibleMaximum && Number(flexibleMaximum.value) >= Number(quantity?.value)) {
    fields['flexibleMaximum.value'] = format.typed(flexibleMaximum.value);
    fields['flexibleMaximum.unit'] = flexibleMaximum.unit;
  }
  const maximumPrice = demand?.maximumUnitPrice;
  if (maximumPrice) {
    fields['maximumUnitPrice.amount'] = format.typed(maximumPrice.amount);
    fields['maximumUnitPrice.currency'] = maximumPrice.currency;
  }
  return fields;
}
