// "Open this" leads to the usual form of a joint action, with the suggestion's id in the address.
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

/** Members see a sale's target, so under BANDED it must not be the sum of their answers. */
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

/** The id is not among the form's `values`, so that what was typed stays if the suggestion is closed meanwhile. */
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
