// The form that enters a page of an asset's logbook, with one row for each use.
import { range } from 'es-toolkit';
import { Field, FieldGroup, Input, MenuForm } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { refuse } from '../../forms/refuse';
import { toForm } from '../../forms/requests';
import { unclear } from '../../texts/typed';
import type { Named } from '../../parts/pickers/parties';
import type { Visit } from '../../visit';
import { useAssetVisit } from './asset-visit';
import type { AssetProps } from './asset.query';
import { isKeeper } from './missed';
import { hasPieces } from './pieces';
import { ZoneNote } from './slot-fields';

const rowCount = 10;

/** Puts each row's date before its two times. A row that has a field for its number of pieces needs that too. */
export const addDatesToTimes: Check = (typedForm) => {
  const form = toForm([...typedForm]);
  for (const index of range(rowCount)) {
    const path = `days.${index}`;
    const day = readText(form, path);
    const timeFields = [`uses.${index}.startsAt.at`, `uses.${index}.endsAt.at`].filter((name) => readText(form, name));
    if (!day && timeFields.length > 0) return { ...unclear('USE_DAY_MISSING', {}), path };
    const pieces = `uses.${index}.pieces`;
    if (day && form.has(pieces) && !readText(form, pieces)) return refuse('PIECES_MISSING', pieces);
    for (const name of timeFields) form.set(name, `${day}T${readText(form, name)}`);
  }
  return form;
};

interface LogbookProps extends AssetProps {
  readonly members: readonly Named[];
}

function UseRow({ asset, members, index }: LogbookProps & { readonly index: number }) {
  const { t } = useAssetVisit();
  const row = `uses.${index}`;
  const unit = asset.meterUnit;
  return (
    <FieldGroup label={t('equipment.uses.number', { number: index + 1 })}>
      <Input name={`${row}.enterpriseId`} label={t('common.member')} options={members} blank="–" />
      <Field name={`days.${index}`} type="date" label={t('common.date')} />
      <Field name={`${row}.startsAt.at`} type="time" label={t('equipment.booking.from')} />
      <Field name={`${row}.endsAt.at`} type="time" label={t('equipment.booking.until')} />
      {hasPieces(asset) && <Input name={`${row}.pieces`} label={t('change.field.pieces')} inputMode="numeric" />}
      {unit && (
        <>
          <Input name={`${row}.firstReading`} label={t('equipment.logbook.firstReading', { unit })} />
          <Input name={`${row}.lastReading`} label={t('equipment.logbook.lastReading', { unit })} />
        </>
      )}
    </FieldGroup>
  );
}

/** With monthly invoices, nothing shows on a member's account at once. So the form says when it will. */
export const withInvoiceNote = ({ t }: Visit, { rules }: AssetProps['asset'], note: string): string =>
  rules.isInvoicedMonthly ? `${note} ${t('equipment.uses.invoiceHelp')}` : note;

export function EnterLogbook({ asset, members }: LogbookProps) {
  const visit = useAssetVisit();
  const { t } = visit;
  if (!isKeeper(visit, asset) || asset.retiredAt) return null;
  return (
    <MenuForm
      title={t('equipment.uses.enterSeveral')}
      note={withInvoiceNote(visit, asset, t('equipment.uses.enterSeveralHelp'))}
      mutation="recordPastUses"
      row={asset.id}
      values={{ assetId: asset.id }}
      submit={t('equipment.uses.submitSeveral')}
      button="plain"
      isWide
    >
      <ZoneNote asset={asset} />
      {range(rowCount).map((index) => (
        <UseRow asset={asset} members={members} index={index} />
      ))}
    </MenuForm>
  );
}
