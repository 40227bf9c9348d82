// What a retired asset has gained or lost, with the value that was written off and its sale.
import { Card, Facts } from '../../components';
import { add, negate } from '../../parts/money/amounts';
import { useVisit } from '../../visit';
import type { AssetProps } from './asset.query';
import type { Statement } from './finances.query';

/** Continues the statement. If the retirement lies outside the statement's period, it is shown alone. */
export function Retirement({ asset, statement }: AssetProps & { readonly statement: Statement }) {
  const { t, format } = useVisit();
  const { retiredAt, remainingValue, sale } = asset;
  if (!retiredAt || !remainingValue) return null;
  const { start, end, costRecovery } = statement;
  const isInPeriod = start <= retiredAt && retiredAt < end;
  const writtenOff = negate(remainingValue);
  const afterSale = sale ? add(writtenOff, sale.salePrice) : writtenOff;
  return (
    <Card title={t('equipment.retirement.title')} note={t('equipment.retiredSince', { day: format.day(retiredAt) })}>
      <Facts
        of={[
          isInPeriod && [t('equipment.figures.result'), costRecovery.result],
          [t('change.field.remainingValue'), writtenOff],
          sale && [t('change.field.salePrice'), sale.salePrice],
        ]}
        total={[t('equipment.retirement.result'), isInPeriod ? add(costRecovery.result, afterSale) : afterSale]}
      />
    </Card>
  );
}
