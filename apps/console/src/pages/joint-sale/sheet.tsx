// The form for a weighing sheet: all members' weights, and the costs. It begins with the sheet that waits or was rejected.
import { range, sortBy, uniqBy } from 'es-toolkit';
import { FieldGroup, Hidden, Input, Notice, present, showsNextRow } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { onlyActive } from '../../parts/pickers/parties';
import { useMemberVisit, useVisit } from '../../visit';
import { listGrades, presetDay } from './deliveries';
import { findForGrade } from './grades';
import { sumQuantities } from './members';
import type { OfSale, StaffData, StaffSale } from './staff.query';
import { ownCommission } from './sheet-checks';
import { NewCarrier, WithNewCarrier } from './new-carrier';

type SheetRow = NonNullable<StaffSale['unconfirmedSheet']>['deliveries'][number];

/** A row for each promised grade that the buyer takes, with the row that was typed for it before. */
function listPromisedRows({ parts, contract, unconfirmedSheet }: StaffSale) {
  const typedRows = unconfirmedSheet?.deliveries.filter(({ weighedAt }) => !weighedAt) ?? [];
  return sortBy(parts, [({ enterprise }) => enterprise?.name]).flatMap(({ enterprise, promised, deliveries }) =>
    promised
      .filter(({ grade }) => findForGrade(contract?.prices, grade))
      .map(({ grade, quantity }) => ({
        enterprise,
        grade,
        promised: quantity,
        delivered: deliveries.filter((delivery) => delivery.grade === grade),
        typed: typedRows.find((row) => row.enterprise?.id === enterprise?.id && row.grade === grade),
      })),
  );
}

type PromisedRowProps = OfSale & { readonly row: ReturnType<typeof listPromisedRows>[number]; readonly name: string };

function PromisedRow({ sale: { item, terms, hasSeveralLots }, row, name }: PromisedRowProps) {
  const { t, format } = useVisit();
  const member = format.name(row.enterprise);
  const isFirst = row.delivered.length === 0;
  const figures = {
    promised: format.quantity(row.promised),
    delivered: format.quantity(sumQuantities(row.delivered, item.unit)),
  };
  return (
    <>
      <Hidden values={{ [`${name}.enterpriseId`]: row.enterprise?.id, [`${name}.grade`]: row.grade }} />
      <Input
        name={`${name}.quantity`}
        label={terms.grades.length > 1 ? `${member}, ${row.grade}` : member}
        hint={t(isFirst ? 'sale.sheet.promised' : 'sale.sheet.promisedAndDelivered', figures)}
        unit={item.unit}
        value={row.typed?.quantity}
        expected={isFirst && !hasSeveralLots ? row.promised : null}
      />
    </>
  );
}

/** For goods without a promise, of another grade than promised, or from another day. */
function FurtherRow({
  sale,
  members,
  typed,
  name,
}: StaffData & { readonly typed: SheetRow | undefined; readonly name: string }) {
  const { t } = useVisit();
  const { unit } = sale.item;
  const grades = listGrades(sale);
  const options = uniqBy(present([...members, ...sale.parts.map(({ enterprise }) => enterprise)]), ({ id }) => id);
  return (
    <FieldGroup label={t('sale.sheet.furtherRow')}>
      <Input
        name={`${name}.enterpriseId`}
        label={t('common.member')}
        options={options}
        blank="–"
        value={typed?.enterprise?.id}
      />
      {grades.length > 1 ? (
        <Input name={`${name}.grade`} options={grades} value={typed?.grade} />
      ) : (
        <Hidden values={{ [`${name}.grade`]: grades[0]?.id }} />
      )}
      <Input
        name={`${name}.quantity`}
        label={t('sale.fields.weight', { unit })}
        unit={unit}
        value={typed?.quantity}
        expected={null}
        placeholder={showsNextRow}
      />
      <Input name={`${name}.weighedAt`} day="start" label={t('sale.sheet.otherDay')} value={typed?.weighedAt} />
    </FieldGroup>
  );
}

const emptyRowCount = 5;

function Weights(data: StaffData) {
  const { t, refused } = useVisit();
  const { sale } = data;
  const rows = listPromisedRows(sale);
  const furtherRows = sale.unconfirmedSheet?.deliveries.filter((row) => !rows.some(({ typed }) => typed === row)) ?? [];
  return (
    <>
      <fieldset class="stack tight">
        <legend>{t('sale.fields.weight', { unit: sale.item.unit })}</legend>
        <small>{t('sale.sheet.emptyHelp')}</small>
        <div class="pair">
          {rows.map((row, index) => (
            <PromisedRow sale={sale} row={row} name={`deliveries.${index}`} />
          ))}
        </div>
      </fieldset>
      <details
        open={
          furtherRows.length > 0 ||
          Boolean(refused?.reasons.length || refused?.form.get(`deliveries.${rows.length}.quantity.value`))
        }
      >
        <summary>{t('sale.sheet.further')}</summary>
        <div class="form">
          {range(furtherRows.length + emptyRowCount).map((index) => (
            <FurtherRow {...data} typed={furtherRows[index]} name={`deliveries.${rows.length + index}`} />
          ))}
        </div>
      </details>
    </>
  );
}

function CostRow({ sale: { unconfirmedSheet, currency }, suppliers, index }: StaffData & { readonly index: number }) {
  const { t, book } = useMemberVisit();
  const typed = unconfirmedSheet?.costs?.[index];
  const name = `costs.${index}`;
  const owner = book?.title ?? t('sale.fields.owedToUs');
  return (
    <FieldGroup label={t('sale.sheet.cost')}>
      <Input name={`${name}.what`} label={t('sale.fields.costPurpose')} value={typed?.what} />
      <Input
        name={`${name}.amount`}
        currency={currency}
        value={typed?.amount}
        expected={null}
        placeholder={showsNextRow}
      />
      <Input
        name={`${name}.supplierId`}
        label={t('sale.fields.creditor')}
        hint={t('sale.fields.commissionHint', { name: owner })}
        options={uniqBy(
          present([typed?.supplier, ...onlyActive(suppliers?.nodes), { id: ownCommission, name: owner }]),
          ({ id }) => id,
        )}
        blank="–"
        value={typed ? (typed.supplier?.id ?? ownCommission) : ''}
      />
    </FieldGroup>
  );
}

export function SheetFields(data: StaffData) {
  const { t, format } = useVisit();
  const { sale } = data;
  const typed = sale.unconfirmedSheet;
  const isLast = typed?.isLast ?? (sale.promisesDueAt !== null && !sale.hasSeveralLots);
  return (
    <WithNewCarrier suppliers={data.suppliers}>
      {typed?.reason && (
        <Notice tone="bad" title={t('sale.sheet.rejected')}>
          {typed.reason}
        </Notice>
      )}
      <Input
        name="weighedAt"
        day="start"
        label={t('sale.sheet.day')}
        value={typed?.weighedAt ?? presetDay(sale, format.now)}
      />
      <Weights {...data} />
      {range(Math.max(3, typed?.costs?.length ?? 0)).map((index) => (
        <CostRow {...data} index={index} />
      ))}
      <NewCarrier />
      <EarlierPaper of={typed?.evidence} label={t('sale.sheet.paper')} />
      <div class="pair">
        <Input
          name="isLast"
          label={t('sale.sheet.isLast')}
          options={t.labels('sale.sheet.last', ['true', 'false'])}
          value={`${isLast}`}
        />
        <Input name="reference" label={t('sale.sheet.waybill')} value={typed?.reference} />
      </div>
    </WithNewCarrier>
  );
}
