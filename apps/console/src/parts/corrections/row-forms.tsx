// Forms about one row of a table, such as Correct and Withdraw. The row itself has only links. A link reloads the page
// with `?form=<mutation>&row=<id>`, and `OpenedForm` then shows that one form in a card.
import type { ComponentChildren } from 'preact';
import type { Mutation } from '../../api/mutations';
import { Card, Form, present, Row, type Column, type MutationFormProps, type Some } from '../../components';
import { useVisit, type Visit } from '../../visit';

export interface RowForm {
  readonly mutation: Mutation;
  /** The text of its link. */
  readonly label: string;
  /** The form's heading. It should name the row, since the form is shown outside the table. */
  readonly title: string;
  readonly note?: string | undefined;
  readonly values: NonNullable<MutationFormProps['values']>;
  readonly fields?: ComponentChildren;
  /** The text of its button, if that differs from the label. */
  readonly submit?: string;
  readonly done?: string;
  readonly isDangerous?: boolean;
}

interface Identified {
  readonly id: string;
}

/** The forms that the viewer may send about a row. */
export type FormsOf<Entry> = (row: Entry) => Some<RowForm>;

/** Whether the address opens this form for any row. Long lists of options are loaded only then. */
export const isOpened = ({ address }: Visit, mutation: Mutation): boolean =>
  address.searchParams.get('form') === mutation;

/** The page's address with these values for `form` and `row`. Without them, it is the address with no form open. */
function addressWith({ address }: Visit, formParameters: Readonly<Record<string, string>> = {}): string {
  const otherParameters = [...address.searchParams].filter(([name]) => name !== 'form' && name !== 'row');
  const query = new URLSearchParams([...otherParameters, ...Object.entries(formParameters)]);
  return query.size > 0 ? `${address.pathname}?${query}` : address.pathname;
}

export function FormLinks({ row, forms }: { readonly row: Identified; readonly forms: Some<RowForm> }) {
  const visit = useVisit();
  const links = present(forms).map(({ mutation, label }) => (
    <a href={`${addressWith(visit, { form: mutation, row: row.id })}#form`}>{label}</a>
  ));
  return links.length > 0 ? <Row>{links}</Row> : null;
}

/** Folded forms in a table's last column. They wrap where the cell has no room for them side by side. */
export const FormsInCell = ({ children }: { readonly children: ComponentChildren }) => (
  <div>
    <Row>{children}</Row>
  </div>
);

/** The last column of a table, with the links to each row's forms. False if no row has a form. */
export function linksColumn<Entry extends Identified>(
  { t }: Visit,
  rows: readonly Entry[],
  listForms: FormsOf<Entry>,
): Column<Entry> | false {
  const hasForms = (row: Entry) => listForms(row).some(Boolean);
  if (!rows.some(hasForms)) return false;
  return {
    label: t('equipment.booking.actions'),
    // The cell lays out its own child as a block, which would remove the gaps between the links.
    cell: (row) =>
      hasForms(row) && (
        <div>
          <FormLinks row={row} forms={listForms(row)} />
        </div>
      ),
    place: 'end',
  };
}

interface OpenedFormProps<Entry> {
  readonly rows: readonly Entry[];
  readonly formsOf: FormsOf<Entry>;
}

/** The form that the address opens, if it is about one of these rows. */
export function OpenedForm<Entry extends Identified>({ rows, formsOf }: OpenedFormProps<Entry>) {
  const visit = useVisit();
  const row = rows.find(({ id }) => id === visit.address.searchParams.get('row'));
  const form = row && present(formsOf(row)).find(({ mutation }) => isOpened(visit, mutation));
  if (!form) return null;
  const { mutation, label, title, note, values, fields, submit = label, done, isDangerous } = form;
  const addressWithoutForm = addressWith(visit);
  return (
    <Card id="form" title={title} note={note}>
      <Form
        mutation={mutation}
        values={values}
        submit={submit}
        done={done}
        then={addressWithoutForm}
        cancel={addressWithoutForm}
        look={isDangerous ? 'danger' : 'primary'}
      >
        {fields}
      </Form>
    </Card>
  );
}

/** Returns the label, title and look of a `RowForm` that corrects, withdraws or moves the thing called `name`. */
export const mendingWords = (
  { t }: Visit,
  way: 'correct' | 'edit' | 'withdraw' | 'callOff' | 'moveDate',
  name: string,
) => ({
  label: t(`mend.${way}`),
  title: t('frame.mendingTitle', { way: t(`mend.${way}`), name }),
  isDangerous: way === 'withdraw' || way === 'callOff',
});
