// Entries of a menu that open a form. The form is then shown in place of the page.
// An address opens an entry with `?form=<name>&row=<row>`. A refused form or a draft (an earlier entry that fills a
// form) opens it too. Each entry that may be meant becomes a candidate of the page, and the best `fit` is shown.
import type { ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { Unmerged } from '../first-values';
import { useVisit, VisitContext } from '../../visit';
import { LinkButton, type Look } from '../button';
import { Form, type FormProps } from '../form';
import { fingerprint, measureFit } from '../form-identity';
import { ReasonField } from '../input';
import { Card } from '../layout';
import { useOutlook } from '../outlook';
import { usePageState } from '../page-state';
import { addressWithForm, isOpened } from './address';
import { MenuLink, RowContext } from './menu';

interface EntryProps {
  /** The text of the entry. */
  readonly title: string;
  /** The heading above the form. By default it is the title, followed by the name of the row. */
  readonly heading?: string | undefined;
  /** One line below the heading. */
  readonly note?: ComponentChildren;
  /** Tells this entry from others with the same name in the address. A `MenuForm` derives it from its `values`. */
  readonly row?: string | undefined;
  /** For a frequent step: a button with this look stands at the entry's own place, and the menu does not have it. */
  readonly button?: Look | undefined;
  /** The page has its own link to the step, so the menu does not have it. */
  readonly isLinkedElsewhere?: boolean | undefined;
  readonly isWide?: boolean | undefined;
}

interface MenuStepProps extends EntryProps {
  /** The value of `form` in the address: the mutation, if there is only one. */
  readonly name: string;
  readonly isDangerous?: boolean;
  /** How well a refused form or a draft matches this step: the higher, the better. Undefined if neither does. */
  readonly fit?: number | undefined;
  readonly children?: ComponentChildren;
}

/** Returns the visit with the request's refusal and draft. A form around the entry may have removed them from it. */
const useVisitOfEntry = () => ({ ...useVisit(), ...usePageState().entered });

/** Returns the entry's address, and whether this request has it. Without `row`, an address means the page's own entry. */
function useAddress({ name, row = '' }: MenuStepProps) {
  const visit = useVisit();
  const isOfPage = useContext(RowContext) === undefined;
  // Each call of `count` adds one. So a second entry with the same name and row gets the row "<row>-2".
  const count = usePageState().count(`${name} ${row}`);
  const uniqueRow = count > 1 ? `${row}-${count}` : row;
  const askedRow = visit.address.searchParams.get('row');
  return {
    href: addressWithForm(visit, { form: name, row: uniqueRow }),
    isAsked: isOpened(visit, name) && (askedRow === null ? isOfPage : askedRow === uniqueRow),
  };
}

/**
 * An entry that opens its children, for a step that is more than one plain form.
 * @param contexts Preact's contexts at this place. The opened step is rendered with them.
 */
export function MenuStep(props: MenuStepProps, contexts: object) {
  const { title: label, heading, note, button, isWide, isDangerous, children } = props;
  const visit = useVisitOfEntry();
  const page = usePageState();
  const row = useContext(RowContext);
  const { href, isAsked } = useAddress(props);
  // With `onForm`, the page is not shown. It is rendered only to read the present values of its forms.
  if (visit.onForm) return <Unmerged>{children}</Unmerged>;
  const fit = isAsked ? Infinity : props.fit;
  if (fit !== undefined) {
    const title = heading ?? (row ? visit.t('frame.mendingTitle', { way: label, name: row.about }) : label);
    const body = (
      <VisitContext.Provider value={visit}>
        {row?.facts && <Card>{row.facts}</Card>}
        {children}
      </VisitContext.Provider>
    );
    page.candidates.push({ fit, step: { title, note, body, isWide, contexts } });
  }
  if (props.isLinkedElsewhere) return null;
  if (!button) return <MenuLink {...{ href, label, isDangerous }} />;
  return (
    <LinkButton href={href} look={button}>
      {label}
    </LinkButton>
  );
}

interface MenuFormProps extends EntryProps, Omit<FormProps, 'submit' | 'look' | 'cancel'> {
  /** The text of the form's button, if it differs from the title. */
  readonly submit?: string | undefined;
  /** For a step that withdraws, ends or removes something. */
  readonly isDangerous?: boolean | undefined;
}

/** An entry that opens a form. Saving and "Cancel" lead back to the page. */
export function MenuForm(props: MenuFormProps) {
  const {
    title,
    heading,
    note,
    row,
    button,
    isLinkedElsewhere,
    isWide,
    isDangerous = false,
    submit = title,
    ...form
  } = props;
  const visit = useVisitOfEntry();
  const back = addressWithForm(visit);
  // A form that the viewer can't send has no entry. Its address still says who can.
  const hasNoEntry = Boolean(useOutlook(form)?.refusal) || isLinkedElsewhere;
  const entry = { title, heading, note, button, isLinkedElsewhere: hasNoEntry, isWide, isDangerous };
  return (
    <MenuStep {...entry} name={form.mutation} row={row ?? fingerprint(form)} fit={measureFit(visit, form)}>
      <Card>
        <Form
          {...form}
          submit={submit}
          then={form.then ?? back}
          cancel={back}
          look={isDangerous ? 'danger' : 'primary'}
        />
      </Card>
    </MenuStep>
  );
}

/** An entry whose form only asks for a reason, for example to take something back. */
export const MenuFormWithReason = (props: Omit<MenuFormProps, 'children'>) => (
  <MenuForm {...props}>
    <ReasonField />
  </MenuForm>
);
