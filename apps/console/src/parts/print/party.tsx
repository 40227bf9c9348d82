import { useVisit } from '../../visit';

type Details = Readonly<Record<'name' | 'address' | 'taxNumber', string | null>>;

/** The seller or the buyer on an invoice or an order. */
export function Party({ of: { name, address, taxNumber } }: { readonly of: Details }) {
  const { t, format } = useVisit();
  const lines = address?.split(/\r?\n/) ?? [];
  if (taxNumber) lines.push(`${t('invoices.taxNumber')} ${taxNumber}`);
  return (
    <>
      <b>{format.name(name)}</b>
      {lines.map((line) => (
        <>
          <br />
          {line}
        </>
      ))}
    </>
  );
}
