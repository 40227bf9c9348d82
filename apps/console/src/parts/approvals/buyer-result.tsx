// Whoever confirms the weighing sheet of a sale also enters what the buyer accepted of each of its lots.
import { FieldGroup, Hidden, Input } from '../../components';
import { useVisit } from '../../visit';
import type { Change } from './change-words';
import { getNewValue } from './proposal';

const result = 'decisions.0.buyerResult';

/** The lots that a proposed weighing sheet forms. Other proposals have none. */
export function listSheetLots(changes: readonly Change[]): Change[] {
  const isSheet = getNewValue(changes, 'command')[0]?.text === 'RecordSaleDeliveries';
  return isSheet ? changes.filter(({ field }) => field === 'lots') : [];
}

function LotResult({ lot, name }: { readonly lot: Change; readonly name: string }) {
  const { t } = useVisit();
  const findCell = (cellName: string) => lot.after.find(({ field }) => field === cellName);
  const grade = findCell('grade')?.text ?? '';
  const weight = findCell('lotWeight')?.quantity;
  const unit = weight?.unit ?? '';
  const currency = findCell('unitPrice')?.unitPrice?.currency ?? '';
  return (
    <FieldGroup label={t('sale.sheet.result', { grade })}>
      <Hidden values={{ [`${name}.grade`]: grade }} />
      <Input
        name={`${name}.accepted`}
        label={t('purchase.fields.accepted', { unit })}
        unit={unit}
        value={weight}
        required
      />
      <Input name={`${name}.deduction`} label={t('sale.fields.deduction', { currency })} currency={currency} />
    </FieldGroup>
  );
}

export const BuyerResultFields = ({ lots }: { readonly lots: readonly Change[] }) => (
  <>
    {lots.map((lot, index) => (
      <LotResult lot={lot} name={`${result}.lots.${index}`} />
    ))}
    <Input name={`${result}.evidence`} label={useVisit().t('sale.sheet.buyersPaper')} required />
  </>
);
