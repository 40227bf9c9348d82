import { Input } from '../../components';
import { useVisit } from '../../visit';

export type Suppliers = readonly { readonly id: string; readonly name: string | null; readonly status: string }[];

/** Asks which supplier is owed a cost. Without one, the association has paid it itself. */
export function CreditorField({ suppliers = [] }: { readonly suppliers: Suppliers | undefined }) {
  const { t } = useVisit();
  const active = suppliers.filter(({ status }) => status === 'ACTIVE');
  if (active.length === 0) return null;
  return <Input name="supplierId" label={t('common.owedTo')} options={active} blank={t('funding.noSupplier')} />;
}
