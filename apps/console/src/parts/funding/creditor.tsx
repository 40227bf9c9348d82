import { Input } from '../../components';
import { useVisit } from '../../visit';
import { onlyActive, type Named } from '../pickers/parties';

export type Suppliers = readonly (Named & { readonly status: string })[];

interface SuppliersProps {
  readonly suppliers: Suppliers | undefined;
  /** The supplier of a cost that is corrected. It stays in the list, even if it is no longer active. */
  readonly recorded?: Named | null | undefined;
}

/** Asks which supplier is owed a cost. Without one, the association has paid it itself. */
export function CreditorField({
  suppliers,
  recorded,
  name = 'supplierId',
}: SuppliersProps & { readonly name?: string }) {
  const { t } = useVisit();
  const otherSuppliers = onlyActive(suppliers).filter(({ id }) => id !== recorded?.id);
  const options = recorded ? [recorded, ...otherSuppliers] : otherSuppliers;
  if (options.length === 0) return null;
  const blank = t('funding.noSupplier');
  return <Input name={name} label={t('common.owedTo')} options={options} blank={blank} value={recorded?.id} />;
}

/**
 * Asks which supplier gives a grant, if any. The grant is then a debt on that supplier's account, and somebody else can
 * advance the money until the supplier pays.
 */
export function GrantorField({ suppliers }: SuppliersProps) {
  const { t } = useVisit();
  const options = onlyActive(suppliers);
  return options.length > 0 ? <Input name="grantorId" options={options} blank={t('funding.noSupplier')} /> : null;
}
