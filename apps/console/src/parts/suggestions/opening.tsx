// A member can suggest a joint action, such as "Who else needs sugar?", and others answer "Me too". An officer then
// presses "Open this", which leads to the usual form for a new joint action. The address has the suggestion's id, and
// the form begins with its values.
import { graphql, type ResultField } from '../../api/graphql';
import { readParameter } from '../../address/parameters';
import { Form, Hidden, LinkButton, Notice } from '../../components';
import type { GivenFigure } from '../../components/expected';
import type { FormProps } from '../../components/form';
import { useMemberVisit, VisitContext, type MemberVisit } from '../../visit';
import { withQuery } from '../../address/with-query';
import { noFirm } from '../../address/no-firm';

const document = graphql(`
  query SuggestionToOpen($id: ID!) {
    suggestion(id: $id) {
      id
      kind
      text
      unit
      disclosure
      answerCount
      totalQuantity
      viewerMayOpen
      cluster {
        id
      }
    }
  }
`);
type Suggestion = ResultField<typeof document, 'suggestion'>;

const foldersByKind = { PURCHASE: 'purchases', SALE: 'sales', MACHINE: 'equipment', FAIR: 'campaigns' };

export function OpenThis({ of: { id, kind } }: { readonly of: Pick<Suggestion, 'id' | 'kind'> }) {
  const { t, linkAs } = useMemberVisit();
  const href = withQuery(linkAs(noFirm, foldersByKind[kind], 'new'), { suggestion: id });
  return <LinkButton href={href}>{t('suggestion.open.button')}</LinkButton>;
}

/** Returns undefined if the address names no suggestion, and null if this form can't open it. */
export async function loadSuggestionToOpen(visit: MemberVisit, kind: Suggestion['kind']) {
  const id = readParameter(visit, 'suggestion');
  if (!id) return undefined;
  const { suggestion } = await visit.query(document, { id });
  return suggestion?.viewerMayOpen && suggestion.kind === kind && !visit.book ? suggestion : null;
}

/**
 * Returns the values with which the form begins. Members see a sale's target. So the sum of their answers is filled in
 * as the target only if the suggestion discloses quantities to all (OPEN).
 */
function buildDraft(mutation: string, { text, unit, cluster, disclosure, totalQuantity }: Suggestion) {
  const values = new Map<string, GivenFigure>([
    ['item.name', text],
    ['item.unit', unit],
    ['purpose', text],
    ['clusterId', cluster?.id],
  ]);
  // This form hides its title, which follows the name of the goods.
  if (mutation !== 'buyAtKnownPrice') values.set('title', text);
  if (disclosure === 'OPEN') values.set('terms.target', totalQuantity);
  return { mutation, values };
}

function Answers({ of: { answerCount, totalQuantity: value, unit, disclosure } }: { readonly of: Suggestion }) {
  const { t, format } = useMemberVisit();
  const total = value && unit && format.quantity({ value, unit });
  return (
    <Notice>
      {t('suggestion.open.answers', { count: answerCount })} {total && t('suggestion.open.total', { total })}{' '}
      {total && disclosure !== 'OPEN' && t('suggestion.open.secretTotal')} {t('suggestion.open.copiedText')}
    </Notice>
  );
}

/**
 * The form for a new joint action, with or without a suggestion. A refused form is recognised by its `values`. The
 * suggestion's id is not among them, so that what was typed stays even if the suggestion was closed meanwhile.
 */
export function OpeningForm({
  suggestion,
  children,
  ...form
}: FormProps & { readonly suggestion: Suggestion | null | undefined }) {
  const visit = useMemberVisit();
  const draft = suggestion ? buildDraft(form.mutation, suggestion) : visit.draft;
  return (
    <VisitContext.Provider value={{ ...visit, draft }}>
      <Form {...form}>
        {suggestion && <Answers of={suggestion} />}
        {suggestion === null && <Notice tone="wait">{visit.t('suggestion.open.gone')}</Notice>}
        <Hidden values={{ suggestionId: suggestion?.id }} />
        {children}
      </Form>
    </VisitContext.Provider>
  );
}
