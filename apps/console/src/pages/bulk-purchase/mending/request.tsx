// Corrects a member's request. After requests were closed, this takes two steps. First, the officer opens requests
// again by moving their deadline. Then the officer saves the corrected request, and can close requests with it.
import { maySend } from '../../../api/mutations';
import { Button, FollowUpButton, Form, Input, MutationForm, Row, SignedPaperInput } from '../../../components';
import { RecordedFigure } from '../../../parts/corrections/compared-figures';
import { formPage } from '../../../parts/page-content';
import { useMemberVisit, withParameter, type MemberVisit } from '../../../visit';
import { PlannedQuantity } from '../planned-quantity';
import { comparesOffers } from '../stage';
import { loadStaffData, type OfPurchase, type Participant, type StaffPurchase } from '../staff/data';
import { isDemandFixed } from './terms';
import { beforeTax } from '../../../parts/money/registered';

export const mayOpenRequestsAgain = (purchase: StaffPurchase): boolean =>
  comparesOffers(purchase.phase) && maySend(purchase, 'movePurchaseDates') && !isDemandFixed(purchase);

export const mayCorrectOpenRequest = (purchase: StaffPurchase): boolean =>
  purchase.phase === 'OPEN' && maySend(purchase, 'movePurchaseDates');

/** The form of the first step, which moves the deadline for requests. */
function OpenAgain({ purchase: { id, demandClosesAt, commitmentsCloseAt } }: OfPurchase) {
  const visit = useMemberVisit();
  const { t, format, linkTo, address } = visit;
  const lastDay = demandClosesAt > format.now ? demandClosesAt : format.now;
  return (
    <Form
      mutation="movePurchaseDates"
      values={{ purchaseId: id }}
      submit={t('purchase.correct.request.open')}
      done={t('purchase.correct.request.opened')}
      then={address.pathname + withParameter(visit, 'reopened', 'true')}
      cancel={linkTo('purchases', id)}
    >
      <Input name="demandClosesAt" day="end" label={t('purchase.open.demandUntil')} value={lastDay} required />
      <Input name="commitmentsCloseAt" day="end" label={t('purchase.open.orderUntil')} value={commitmentsCloseAt} />
    </Form>
  );
}

interface RequestFormProps extends OfPurchase {
  /** Whether requests were opened again for this correction. */
  readonly isReopened: boolean;
  readonly member: Participant;
  readonly demand: NonNullable<Participant['demand']>;
}

/**
 * The form of the second step. A new request replaces the whole of the earlier one, so the form also has the member's
 * largest quantity and highest price. `RecordedFigure` and `PlannedQuantity` are hidden fields, with which the server
 * asks the officer to confirm a changed or an implausible quantity.
 */
function RequestForm({ purchase, member, demand, isReopened }: RequestFormProps) {
  const { quantity, flexibleMaximum, maximumUnitPrice } = demand;
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { id: purchaseId, termsVersion, currency } = purchase;
  const { unit } = quantity;
  const then = linkTo('purchases', purchaseId);
  const label = t('common.quantity');
  const values = { purchaseId, termsVersion, enterpriseId: member.enterprise?.id };
  const done = t('purchase.correct.done');
  return (
    <MutationForm mutation="registerDemand" class="form" {...{ values, then, done }}>
      <Input name="quantity" label={label} unit={unit} value={quantity} expected={null} />
      <RecordedFigure path="quantity.value" of={quantity} unit={unit} />
      <PlannedQuantity label={label} purchase={purchase} member={member} />
      {flexibleMaximum && (
        <Input
          name="flexibleMaximum"
          label={t('purchase.correct.request.most')}
          unit={unit}
          value={flexibleMaximum}
          expected={null}
        />
      )}
      {maximumUnitPrice && (
        <Input
          name="maximumUnitPrice"
          label={beforeTax(visit, purchase, t('purchase.fields.maximumPrice', { currency, unit }))}
          currency={currency}
          value={maximumUnitPrice}
        />
      )}
      <SignedPaperInput />
      {isReopened ? (
        <Row>
          <FollowUpButton mutation="closeDemand" values={{ purchaseId }} {...{ then, done }}>
            {t('purchase.correct.request.saveAndClose')}
          </FollowUpButton>
          <button>{t('purchase.correct.request.saveOnly')}</button>
        </Row>
      ) : (
        <Button look="primary">{t('mend.saveCorrection')}</Button>
      )}
    </MutationForm>
  );
}

export async function correctRequest(visit: MemberVisit, id: string, enterpriseId = '') {
  const { t, format, linkTo } = visit;
  const purchase = (await loadStaffData(visit, id))?.purchase;
  const member = purchase?.participants.find(({ enterprise }) => enterprise?.id === enterpriseId);
  if (!purchase || !member?.demand) return undefined;
  const isOpen = mayCorrectOpenRequest(purchase);
  const isReopened = visit.address.searchParams.has('reopened');
  if (!isOpen && !mayOpenRequestsAgain(purchase)) return undefined;
  return formPage(
    {
      back: [linkTo('purchases', id), purchase.title],
      title: t('purchase.correct.request.title', { name: format.name(member.enterprise) }),
      note: isOpen ? isReopened && t('purchase.correct.request.second') : t('purchase.correct.request.first'),
    },
    isOpen ? (
      <RequestForm purchase={purchase} member={member} demand={member.demand} isReopened={isReopened} />
    ) : (
      <OpenAgain purchase={purchase} />
    ),
  );
}
