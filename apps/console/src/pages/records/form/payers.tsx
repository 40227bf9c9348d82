// The part of the form that says which members paid the supplier.
import { range } from 'es-toolkit';
import { Field, Hidden, Stack } from '../../../components';
import { readText } from '../../../forms/form-text';
import { askButton } from '../../../parts/records/live-form';
import { useVisit } from '../../../visit';
import type { PartProps } from './fields';
import { mostPayers, readPayers } from './typed-payers';

const spareRows = 2;
const memberList = { list: 'members', autocomplete: 'off' };

export function Payers({ form, kind }: PartProps) {
  const { t } = useVisit();
  // A sale has no payers. What was typed is kept, in case the person changes the kind back.
  if (kind === 'SALE') {
    const names = [...form.keys()].filter((name) => name.startsWith('paidBy.'));
    return <Hidden values={Object.fromEntries(names.map((name) => [name, readText(form, name)]))} />;
  }
  return (
    <Stack isTight>
      <Field name="paidBy.0.name" label={t('recorded.payers.who')} hint={t('recorded.payers.hint')} {...memberList} />
      <SeveralPayers form={form} />
    </Stack>
  );
}

function SeveralPayers({ form }: Pick<PartProps, 'form'>) {
  const { t } = useVisit();
  const payers = readPayers(form);
  const count = Math.min(Math.max(payers.length, 1) + spareRows, mostPayers);
  const isAsked = form.get('ask') === 'payers';
  const amountField = (index: number) => (
    <Field
      name={`paidBy.${index}.amount.amount`}
      type="decimal"
      label={t('recorded.payers.amount', { number: index + 1 })}
    />
  );
  return (
    <details open={isAsked || payers.length > 1 || payers.some(({ amount }) => amount)}>
      <summary>{t('recorded.payers.several')}</summary>
      <Stack isTight>
        {amountField(0)}
        {range(1, count).map((index) => (
          <div class="pair">
            <Field
              name={`paidBy.${index}.name`}
              label={t('recorded.payers.name', { number: index + 1 })}
              {...memberList}
            />
            {amountField(index)}
          </div>
        ))}
        {count < mostPayers && (
          <button {...askButton} value="payers" autofocus={isAsked}>
            {t('recorded.payers.more')}
          </button>
        )}
      </Stack>
    </details>
  );
}
