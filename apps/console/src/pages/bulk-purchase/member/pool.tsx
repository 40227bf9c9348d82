import { Card, Meter } from '../../../components';
import type { Parts } from './member.query';
import { useVisit } from '../../../visit';
import { membersCanAnswer } from '../stage';

/** Shows how near members' combined quantity, the "pool", is to the purchase's minimum. It is hidden at 0%. */
export function Pool({ purchase }: Parts) {
  const { t } = useVisit();
  const { progress } = purchase;
  if (!membersCanAnswer(purchase) || progress === 0) return null;
  return (
    <Card title={t('purchase.pool.level', { percent: progress })} note={t('purchase.pool.help')}>
      <Meter value={progress} of={100} tone="gold" isThick />
    </Card>
  );
}
