// The rows of the form "Goods went back", which purchases and rounds share.
import { range } from 'es-toolkit';
import type { ComponentChildren } from 'preact';
import { FieldGroup, Hidden, Input } from '../../components';
import type { Check } from '../../forms/define-form';
import { readFirstValues } from '../../forms/first-values';
import { readText } from '../../forms/form-text';
import { toForm } from '../../forms/requests';
import { unclear } from '../../texts/typed';
import { useVisit } from '../../visit';

/** The choice for goods that no member took. */
const nobody = 'nobody';
const furtherRowCount = 7;

interface Returned {
  readonly enterprise: { readonly id: string } | null;
}

interface ReturnedRowsProps<Row> {
  readonly members: readonly { readonly id: string; readonly name: string | null }[];
  /** The rows of a return that is being corrected. */
  readonly recorded: readonly Row[];
  /** A row's fields besides the member. `path` is its place in the input. */
  readonly fields: (path: string, recorded: Row | undefined) => ComponentChildren;
}

export function ReturnedRows<Row extends Returned>({ members, recorded, fields }: ReturnedRowsProps<Row>) {
  const { t, refused } = useVisit();
  const options = [...members, { id: nobody, name: t('returns.nobody') }];
  const showRow = (index: number) => {
    const row = recorded[index];
    const path = `returned.${index}`;
    const value = row && (row.enterprise?.id ?? nobody);
    return (
      <FieldGroup label={t('returns.row', { number: index + 1 })}>
        <Input name={`${path}.enterpriseId`} label={t('returns.who')} options={options} value={value} blank="" />
        {fields(path, row)}
      </FieldGroup>
    );
  };
  const openCount = Math.max(1, recorded.length);
  const furtherRows = range(openCount, openCount + furtherRowCount);
  return (
    <>
      <Hidden values={{ 'notice.waiting': t('returns.waiting') }} />
      {range(openCount).map(showRow)}
      <details open={refused && furtherRows.some((index) => isBegun(refused.form, `returned.${index}`))}>
        <summary>{t('returns.more')}</summary>
        {furtherRows.map(showRow)}
      </details>
    </>
  );
}

const hasMember = (form: FormData, row: string): boolean => readText(form, `${row}.enterpriseId`) !== '';

const hasQuantity = (form: FormData, row: string): boolean =>
  [`${row}.quantity`, `${row}.quantity.value`].some((name) => readText(form, name).trim() !== '');

const isBegun = (form: FormData, row: string): boolean => hasMember(form, row) || hasQuantity(form, row);

/** Such a correction would only issue further numbered documents. */
function correctsNothing(form: FormData): boolean {
  const fields = readFirstValues(form).filter(({ kind, name }) => kind === 'typed' && !name.startsWith('evidence'));
  const keepsPaper = form.has('earlierPaper.sha256') && form.get('evidence.sha256') === form.get('earlierPaper.sha256');
  return keepsPaper && fields.length > 0 && fields.every(({ name, value = '' }) => readText(form, name) === value);
}

/** Without its rows, a return would be a credit for all members. So the form needs a row, and no half ones. */
export const requireReturnedRows: Check = (form) => {
  const rows = [...form.keys()].flatMap((name) => /^(returned\.\d+)\.enterpriseId$/.exec(name)?.[1] ?? []);
  if (rows.length === 0) return form;
  if (correctsNothing(form)) return unclear('RETURN_UNCHANGED', {});
  const isEmpty = !rows.some((row) => isBegun(form, row));
  const faultyRow = rows.find((row) => isEmpty || hasMember(form, row) !== hasQuantity(form, row));
  if (faultyRow) return { ...unclear('HALF_A_RETURN', {}), path: `${faultyRow}.enterpriseId` };
  return toForm([...form].filter(([name, value]) => !name.endsWith('.enterpriseId') || value !== nobody));
};
