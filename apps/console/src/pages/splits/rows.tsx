// The parts of the form that say who shares the expense, and how.
import { Checkbox, Field, Hidden, Input, Stack } from '../../components';
import { readText } from '../../forms/form-text';
import { askButton, type Outputs } from '../../parts/records/live-form';
import { useMemberVisit, useVisit, type Visit } from '../../visit';
import { needsSearch, type Setting } from './shown-form';
import { hasFigure, readRows } from './typed';
import { mostSuggestions } from '../../parts/pickers/names';

export interface SplitProps {
  readonly form: FormData;
  readonly setting: Setting;
  readonly outputs: Outputs;
}

const nameMember = ({ t, format }: Visit, { firm, members }: Setting, id: string): string =>
  id === firm.id ? t('split.form.me', { name: firm.name }) : format.name(members.findName(id));

export function WhoShares({ form, setting, outputs }: SplitProps) {
  const visit = useVisit();
  const { t } = visit;
  const rows = readRows(form);
  return (
    <div class="shares stack tight">
      <fieldset>
        <legend>{t('split.form.who')}</legend>
        <Hidden values={{ listed: readText(form, 'listed') }} />
        {rows.map(({ id }, index) => (
          <div class="sharer">
            <Checkbox name={`rows.${index}.enterpriseId`} value={id}>
              {nameMember(visit, setting, id)}
            </Checkbox>
            <output id={`share-${id}`} aria-live="off">
              {outputs[`share-${id}`]}
            </output>
            <Hidden values={{ [`rows.${index}.about`]: nameMember(visit, setting, id) }} />
          </div>
        ))}
      </fieldset>
      {needsSearch(setting) && <MemberSearch isBack={form.has('ask')} />}
      <output id="shares" class="saving">
        {outputs['shares']}
      </output>
    </div>
  );
}

/** Without scripts, the focus brings the person back from the top of the page. */
function MemberSearch({ isBack }: { readonly isBack: boolean }) {
  const { t } = useVisit();
  return (
    <div class="inline">
      <Field
        name="search"
        label={t('split.form.search')}
        hint={t('split.form.searchHint', { most: mostSuggestions })}
        autocomplete="off"
        maxLength={300}
      />
      <button {...askButton} value="update" id="find-members" autofocus={isBack}>
        {t('people.search.submit')}
      </button>
    </div>
  );
}

/** It is unfolded if one of its fields is filled in. */
export function RareFields({ form, setting }: SplitProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const currency = visit.who.association?.currency ?? '';
  const rows = readRows(form);
  const isUsed = rows.some(hasFigure) || ['tax.amount', 'shopPrice.amount'].some((name) => readText(form, name));
  return (
    <details open={isUsed}>
      <summary>{t('split.form.more')}</summary>
      <Stack>
        <small>{t('split.form.unequalHint')}</small>
        <div>
          {rows.map(({ id }, index) => (
            <div class="share short" role="group" aria-label={nameMember(visit, setting, id)}>
              <div>{nameMember(visit, setting, id)}</div>
              <Input name={`rows.${index}.quantity`} type="decimal" label={t('split.form.shares')} />
              <Input name={`rows.${index}.amount`} currency={currency} label={t('common.amount')} />
              <Input name={`rows.${index}.extra`} currency={currency} label={t('split.form.extra')} />
            </div>
          ))}
        </div>
        <Input name="tax" currency={currency} label={t('split.form.tax', { currency })} />
        <Input
          name="shopPrice"
          currency={currency}
          label={t('split.form.shopPrice', { currency })}
          hint={t('split.form.shopPriceHint')}
        />
      </Stack>
    </details>
  );
}
