// The form with a row for each member that phoned.
import { Card, EmptyState, Form, Hidden } from '../../components';
import { useMemberVisit, VisitContext } from '../../visit';
import { fieldsByKind } from './fields';
import { NameField, NameList } from './name-field';
import type { Order, Sheet } from './query';
import { listFirstRows, listTypedRows, type GridRow } from './rows';

function MemberRow({ sheet, row, number }: { readonly sheet: Sheet; readonly row: GridRow; readonly number: number }) {
  const { t, format, refused } = useMemberVisit();
  const { path, memberId } = row;
  const name = memberId && format.name(sheet.members.findName(memberId));
  const reason = refused?.reasons.find((refusal) => refusal.path === path || refusal.path === `${path}.enterpriseId`);
  const Fields = fieldsByKind[sheet.kind];
  return (
    <div id={path} class="call" role="group" aria-label={name || t('recorded.form.row', { number })}>
      {name ? <b>{name}</b> : <NameField path={path} field="enterpriseId" names={sheet.members} />}
      <Hidden values={{ [`${path}.enterpriseId`]: memberId }} />
      {reason && <p class="error">{format.refusal(reason)}</p>}
      <Fields sheet={sheet} {...row} />
    </div>
  );
}

interface GridProps {
  readonly sheet: Sheet;
  readonly corrected: Order | undefined;
  readonly back: string;
}

export function Grid({ sheet, corrected, back }: GridProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { id: actionId, kind, version, members, articles } = sheet;
  const form = visit.form?.has('isGrid') ? visit.form : undefined;
  // A refused form is shown again with what was typed, even if it is too late now.
  if (!sheet.isOpen && !form) return <p>{t('phone.closed')}</p>;
  const rows = form ? listTypedRows(visit, sheet, form, corrected) : listFirstRows(sheet, corrected);
  if (rows.length === 0) return <EmptyState icon="check" title={t('round.remind.nobody')} />;
  const namesMembers = rows.some(({ memberId }) => !memberId);
  return (
    <VisitContext.Provider value={{ ...visit, refused: form && (visit.refused ?? { form, reasons: [] }) }}>
      <Card>
        <Form
          mutation="recordPhoneOrders"
          values={{ actionId, isGrid: 'true' }}
          submit={t('phone.submit')}
          then={back}
          cancel={back}
        >
          <Hidden values={{ version }} />
          {rows.map((row, index) => (
            <MemberRow sheet={sheet} row={row} number={index + 1} />
          ))}
          {kind === 'BASKET' && <NameList field="article" names={articles} />}
          {namesMembers && <NameList field="enterpriseId" names={members} />}
          {namesMembers && (
            <button name="ask" value="rows" formNoValidate autofocus={form?.get('ask') === 'rows'}>
              {t('recorded.form.addRows')}
            </button>
          )}
        </Form>
      </Card>
    </VisitContext.Provider>
  );
}
