// Renders a page with its menu. If the request is meant for the form of a menu's entry, it renders that form instead.
// Such a form is called a "step". The steps are known only after the page was rendered, so it may be rendered twice.
import { maxBy } from 'es-toolkit';
import type { ComponentChildren } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { VisitContext, type MemberVisit, type Visit } from '../../visit';
import type { FormIdentity } from '../draft';
import { isRefused } from '../form-identity';
import { BelowHeader, PageHeader } from '../layout';
import { PageState, PageStateContext, type OpenedStep } from '../page-state';
import { Notice } from '../status';
import { TypedValues } from '../typed-values';
import { addressWithForm } from './address';
import { MoreMenu, PageMenuSlot, RowContext } from './menu';

interface Content {
  readonly title: string;
  readonly body: ComponentChildren;
  readonly isNarrow?: boolean | undefined;
}

/** The HTML that marks the menu's place. Users' texts can't contain it, since their angle brackets are escaped. */
const slot = renderToString(<PageMenuSlot />);

/**
 * Renders the content, and then the menu with the entries that the content has added. `asked` is the form that fits the
 * request best. It has no `step` if it stands on the page itself.
 */
function render(visit: Visit, children: ComponentChildren, contexts?: object) {
  const { refused, draft, wrongValues } = visit;
  const page = new PageState({ refused, draft, wrongValues }, visit.outlookOf);
  const toHtml = (part: ComponentChildren) =>
    renderToString(
      <VisitContext.Provider value={visit}>
        <PageStateContext.Provider value={page}>
          <RowContext.Provider value={undefined}>{part}</RowContext.Provider>
        </PageStateContext.Provider>
      </VisitContext.Provider>,
      contexts,
    );
  const [beforeMenu = '', ...afterMenu] = toHtml(children).split(slot);
  const menu = toHtml(<MoreMenu entries={page.menu} />);
  return {
    html: beforeMenu + menu + afterMenu.join(''),
    forms: page.forms,
    asked: maxBy(page.candidates, ({ fit }) => fit),
  };
}

const pageOfStep = (visit: Visit, page: Content, { title, note, body, isWide }: OpenedStep): Content => ({
  title,
  isNarrow: !isWide,
  body: (
    <BelowHeader.Provider value={null}>
      <PageHeader back={[addressWithForm(visit), page.title]} title={title} note={note} />
      {body}
    </BelowHeader.Provider>
  ),
});

const withMissingStep = ({ t }: Visit, page: Content): Content => ({
  ...page,
  body: (
    <>
      <Notice id="no-step">{t('menu.missingStep')}</Notice>
      {page.body}
    </>
  ),
});

/**
 * Returns the refused form if the page no longer has it. The fixed values of a preview's form may change with each
 * request. So any form of the same mutation counts as the refused one, unless the refusal says that it is gone.
 */
function findLostForm(visit: Visit, forms: readonly FormIdentity[]): FormData | undefined {
  const { refused } = visit;
  // The field `do` names a form's mutation.
  if (!refused?.form.has('do')) return undefined;
  const isGone = refused.reasons.some(({ code }) => code === 'FORM_GONE');
  const isShown = forms.some((form) => (isGone ? isRefused(visit, form) : form.mutation === refused.form.get('do')));
  return isShown ? undefined : refused.form;
}

const withTypedValues = (form: FormData, page: Content): Content => ({
  ...page,
  body: (
    <>
      <TypedValues form={form} />
      {page.body}
    </>
  ),
});

/** @param frame puts the rest of the document around the content */
export function renderWithMenus(
  visit: Visit & Pick<MemberVisit, 'secret'>,
  content: Content,
  frame: (content: Content) => ComponentChildren,
): string {
  const { html, forms, asked } = render(visit, frame(content));
  // `secret` is set after a form has created a key, and the page itself has to show it. `onForm` is set if the page is
  // rendered only to read the values of its forms.
  if (visit.secret || visit.onForm) return html;
  if (asked?.step) return render(visit, frame(pageOfStep(visit, content, asked.step)), asked.step.contexts).html;
  const lostForm = visit.forms && findLostForm(visit, forms);
  if (lostForm) return render(visit, frame(withTypedValues(lostForm, content))).html;
  const isStepMissing = visit.address.searchParams.has('form') && !asked && !visit.refused;
  return isStepMissing ? render(visit, frame(withMissingStep(visit, content))).html : html;
}
