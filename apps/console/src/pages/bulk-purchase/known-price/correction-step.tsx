import { maySend } from '../../../api/mutations';
import { LinkButton, MenuLink, Notice, Row } from '../../../components';
import { useMemberVisit, type Visit } from '../../../visit';
import type { OfPurchase, StaffPurchase } from '../staff/data';

function describeObstacle({ t, format }: Visit, { knownPrice, phase, dueSteps }: StaffPurchase): string | undefined {
  if (!knownPrice || !dueSteps.some(({ command }) => command === 'buyAtKnownPrice')) return undefined;
  const { maximumQuantity, rejectionReason: reason } = knownPrice;
  if (phase === 'COMMITTING') return t('purchase.known.tooMuch', { most: format.quantity(maximumQuantity) });
  return reason ? t('purchase.known.rejected', { reason }) : t('purchase.known.notApproved');
}

/** Leads to the correction of a known price. It is the next step if the purchase can't go on as it is. */
export function CorrectionStep({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const obstacle = describeObstacle(visit, purchase);
  const mayCorrect = maySend(purchase, 'buyAtKnownPrice');
  const href = visit.linkTo('purchases', purchase.id, 'price');
  const label = visit.t('step.buyAtKnownPrice.title');
  if (!obstacle) return mayCorrect && <MenuLink href={href} label={label} />;
  return (
    <>
      <Notice tone="bad">{obstacle}</Notice>
      {mayCorrect && (
        <Row>
          <LinkButton href={href} look="primary">
            {label}
          </LinkButton>
        </Row>
      )}
    </>
  );
}
