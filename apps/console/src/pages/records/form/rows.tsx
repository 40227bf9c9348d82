// The part of the form that says who took part, with each member's cost and saving.
// An `askButton` saves nothing, and shows the form again. `outputs` has the calculated texts by their elements' ids.
import { Checkbox, Field, Hidden, Row, Stack, showsNextRow } from '../../../components';
import { readText } from '../../../forms/form-text';
import { askButton, type Outputs } from '../../../parts/records/live-form';
import { useVisit } from '../../../visit';
import type { Names } from '../../../parts/pickers/names';
import { readKind, readRows, readUnit, type Kind, type TypedRow } from './typed';

interface RowsProps {
  readonly form: FormData;
  readonly members: Names;
  readonly outputs: Outputs;
}

export function MemberRows({ form, members, outputs }: RowsProps) {
  const { t } = useVisit();
  const kind = readKind(form);
  const rows = readRows(form);
  const hasOwnUnit = kind === 'MACHINE' && !['h', ''].includes(readUnit(form));
  const quantityLabel = hasOwnUnit ? readUnit(form) : t('recorded.form.quantity', { kind });
  // Without scripts, the focus brings the person back from the top of the page.
  const isBackAtRows = ['rows', 'update'].includes(readText(form, 'ask'));
  return (
    <section class="shares stack tight">
      <h2>{t('recorded.form.who')}</h2>
      <small>{t('recorded.form.whoHint', { kind })}</small>
      <small class="condition" hidden>
        {t('recorded.form.amountsOptional')}
      </small>
      {kind === 'MACHINE' && <Checkbox name="hasDays">{t('recorded.form.days')}</Checkbox>}
      <Hidden values={{ rowCount: rows.length }} />
      <div>
        {rows.map((row, index) => (
          <MemberRow {...{ row, index, kind, quantityLabel, members, outputs }} />
        ))}
      </div>
      <output id="shares" class="saving">
        {outputs['shares']}
      </output>
      <Checkbox name="hasOwnAmounts">{t('recorded.form.ownAmounts', { kind })}</Checkbox>
      <Row>
        <button {...askButton} value="rows" id="add-rows" autofocus={isBackAtRows}>
          {t('recorded.form.addRows')}
        </button>
        <button {...askButton} value="update" class="without-script">
          {t('recorded.form.calculate')}
        </button>
      </Row>
      <details open={form.has('pasted')}>
        <summary>{t('recorded.form.paste')}</summary>
        <Stack isTight>
          <Field
            name="pasted"
            type="textarea"
            label={t('recorded.form.pasted')}
            hint={t('recorded.form.pasteHint', { kind })}
          />
          <button {...askButton} value="update">
            {t('recorded.form.takePaste')}
          </button>
        </Stack>
      </details>
    </section>
  );
}

interface RowProps extends Omit<RowsProps, 'form'> {
  readonly row: TypedRow;
  readonly index: number;
  readonly kind: Kind;
  readonly quantityLabel: string;
}

function MemberRow({ row, index, kind, quantityLabel, members, outputs }: RowProps) {
  const { t, format } = useVisit();
  const path = `rows.${index}`;
  const name = row.enterpriseId && format.name(members.findName(row.enterpriseId));
  // The style sheet hides the fields of class `own` while all are empty, which it sees by their placeholder.
  const own = { class: 'own', placeholder: showsNextRow } as const;
  return (
    <div
      class={kind === 'MACHINE' ? 'share dated' : 'share'}
      role="group"
      aria-label={name || t('recorded.form.row', { number: index + 1 })}
    >
      <div>
        {name ? (
          <KnownMember path={path} id={row.enterpriseId} name={name} />
        ) : (
          <NameFields path={path} typed={row.name} members={members} />
        )}
        <output id={`share-${index}`} aria-live="off">
          {outputs[`share-${index}`]}
        </output>
      </div>
      {kind === 'MACHINE' ? (
        <Field name={`${path}.usedAt.start`} type="date" max="9999-12-31" label={t('recorded.form.usedAt')} />
      ) : (
        <Hidden values={{ [`${path}.usedAt.start`]: row.day || undefined }} />
      )}
      <Field name={`${path}.quantity`} type="decimal" label={quantityLabel} enterKeyHint="next" />
      <Field
        name={`${path}.amount.amount`}
        type="decimal"
        label={t('recorded.form.rowAmount', { kind })}
        {...(kind !== 'CAMPAIGN' && own)}
      />
      <Field name={`${path}.alone.amount`} type="decimal" label={t('recorded.form.rowAlone')} {...own} />
      {kind === 'PURCHASE' ? (
        <Field name={`${path}.taxRate.percent`} type="decimal" label={t('recorded.form.rowTaxRate')} {...own} />
      ) : (
        <Hidden values={{ [`${path}.taxRate.percent`]: row.taxRate || undefined }} />
      )}
    </div>
  );
}

function KnownMember({ path, id, name }: Readonly<Record<'path' | 'id' | 'name', string>>) {
  const { format, refused } = useVisit();
  const field = `${path}.enterpriseId`;
  const reason = refused?.reasons.find((refusal) => refusal.path === field);
  return (
    <>
      <b>{name}</b>
      <Hidden values={{ [field]: id }} />
      {reason && <p class="error">{format.refusal(reason)}</p>}
    </>
  );
}

function NameFields({
  path,
  typed,
  members,
}: {
  readonly path: string;
  readonly typed: string;
  readonly members: Names;
}) {
  const { t } = useVisit();
  const suggestions = members.suggest(typed);
  return (
    <>
      <Field name={`${path}.name`} label={t('common.member')} list="members" autocomplete="off" />
      {suggestions.length > 0 && (
        <Field name={`${path}.enterpriseId`} label={t('recorded.form.whichMember')} options={suggestions} blank="" />
      )}
    </>
  );
}
