import { LinkButton, Notice, Row } from '../../components';
import { ownSteps } from '../../parts/tasks/due';
import { NextStepCard } from '../../parts/tasks/next-steps';
import { useMemberVisit, withParameter } from '../../visit';
import type { OfSale } from './staff.query';

/** Tells officers what follows the deadline for promises, or what to do if it has passed without any. */
export function PromiseDeadline({ sale }: OfSale) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { promisesDueAt, dueSteps } = sale;
  if (!promisesDueAt) return null;
  if (dueSteps.some(({ command }) => command === 'promiseToSell') && promisesDueAt > format.now)
    return <Notice>{t('sale.afterPromises', { day: format.lastDay(promisesDueAt) })}</Notice>;
  if (ownSteps(visit, sale, { correctSaleTerms: true }).length === 0) return null;
  return (
    <NextStepCard title={t('step.correctSaleTerms.title')} note={t('step.correctSaleTerms.help')}>
      <Row>
        <LinkButton href={withParameter(visit, 'form', 'correctSaleTerms')} look="primary">
          {t('mend.moveDate')}
        </LinkButton>
      </Row>
    </NextStepCard>
  );
}
