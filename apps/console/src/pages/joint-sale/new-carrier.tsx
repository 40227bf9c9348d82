// Adds a carrier from within the form for weights, which keeps what was typed.
import { Field, Hidden, Row, type WithChildren } from '../../components';
import { readText } from '../../forms/form-text';
import { toForm } from '../../forms/requests';
import { useMemberVisit, VisitContext } from '../../visit';
import type { StaffData } from './staff.query';

const nameField = 'aside.name';

export function NewCarrier() {
  const { t, book, refused } = useMemberVisit();
  return (
    <>
      {/* The Enter key presses a form's first button, which has to send the weights. */}
      <button class="hide" tabIndex={-1} aria-hidden="true" />
      <details open={Boolean(refused?.form.get(nameField)) || refused?.reasons.some(({ path }) => path === nameField)}>
        <summary>{t('sale.sheet.newCarrier')}</summary>
        <div class="form">
          <Hidden values={{ 'aside.do': 'registerSupplier', 'aside.book': book?.id }} />
          <Field name={nameField} label={t('common.name')} />
          <Row>
            <button name="ask" value="aside" formNoValidate>
              {t('step.registerSupplier.submit')}
            </button>
          </Row>
        </div>
      </details>
    </>
  );
}

/** Shows the fields as they were typed, with the added carrier in the first cost that names nobody. */
export function WithNewCarrier({ suppliers, children }: Pick<StaffData, 'suppliers'> & WithChildren) {
  const visit = useMemberVisit();
  if (visit.refused || visit.form?.get('ask') !== 'aside') return <>{children}</>;
  const form = toForm([...visit.form]);
  const carrier = suppliers?.nodes.find(({ name }) => name === readText(form, nameField).trim());
  const emptyField = [...form.keys()].find((name) => name.endsWith('.supplierId') && !form.get(name));
  if (carrier && emptyField) form.set(emptyField, carrier.id);
  form.set(nameField, '');
  return <VisitContext.Provider value={{ ...visit, refused: { form, reasons: [] } }}>{children}</VisitContext.Provider>;
}
