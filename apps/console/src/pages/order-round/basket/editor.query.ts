// Loads what the form of a basket shows: a page of articles, and the draft with its price.
import { chunk, mapAsync } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import { readText } from '../../../forms/form-text';
import type { MemberVisit } from '../../../visit';
import { articleFields } from '../fields.query';
import { readDraft, readLine, applyStep, toDraft, type Draft, type SavedLine } from './draft';
import { findChanges, findUnsaved, keepChanges, type BasketId } from './unsaved';

const articlesDocument = graphql(
  `
    query BasketArticles($id: ID!, $after: String, $search: String, $section: String, $codes: [String!]!) {
      orderRound(id: $id) {
        basis
        version
        unprovenArticles
        sections {
          name
        }
        articles(first: 30, after: $after, search: $search, section: $section) {
          totalCount
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            ...ArticleFields
          }
        }
        chosen: articles(first: 100, codes: $codes) {
          nodes {
            ...ArticleFields
          }
        }
      }
    }
  `,
  [articleFields],
);

const quoteDocument = graphql(`
  query BasketQuote($id: ID!, $lines: [BasketLineInput!]!) {
    orderRound(id: $id) {
      basketQuote(lines: $lines) {
        limitWithTax {
          amount
          currency
        }
        provenSavingOnGoods {
          amount
          currency
        }
        lines {
          quantity
          article {
            code
          }
          amount {
            amount
            currency
          }
        }
        refusal {
          code
          message
          path
          values {
            name
            text
          }
        }
      }
    }
  }
`);

/** The most lines that the API prices at once. */
const mostLines = 200;

/** The search and the page. Another search begins on the first page. */
function readPlace(form = new FormData()) {
  const search = readText(form, 'q').trim();
  const section = readText(form, 'section');
  const key = JSON.stringify([search, section]);
  const [, turnedTo] = /^page:(.*)$/.exec(readText(form, 'ask')) ?? [];
  return {
    search,
    section,
    key,
    after: readText(form, 'searched') === key ? (turnedTo ?? readText(form, 'after')) : '',
  };
}

async function loadArticles(
  { query }: MemberVisit,
  id: string,
  draft: Draft,
  { search, section, after }: ReturnType<typeof readPlace>,
) {
  const page = { id, search: search || null, section: section || null, after: after || null };
  const ask = async (codes: string[]) => (await query(articlesDocument, { ...page, codes })).orderRound!;
  // A draft that is too long keeps its lines, so that the member can choose which to remove.
  const [firstCodes = [], ...moreCodes] = chunk([...draft.keys()].slice(0, 2 * mostLines), 100);
  const first = await ask(firstCodes);
  const answers = [first, ...(await mapAsync(moreCodes, ask))];
  return { ...first, chosen: answers.flatMap(({ chosen }) => chosen.nodes) };
}

/** Prices the draft. `errors` are by article code, and `problem` is the one that is shown above the form. */
async function quoteDraft({ query, format, t }: MemberVisit, id: string, draft: Draft) {
  const errors = new Map<string, string>();
  const lines = [...draft].flatMap(([article, typed]) => {
    const line = readLine(typed, format);
    if ('code' in line) errors.set(article, t.refusal(line));
    return 'code' in line ? [] : { article, ...line };
  });
  if (lines.length > mostLines) return { errors, problem: t('round.basket.tooLong', { most: mostLines }) };
  const quote = (await query(quoteDocument, { id, lines })).orderRound!.basketQuote;
  const problem = quote.refusal ? format.refusal(quote.refusal) : [...errors.values()][0];
  const refusedLine = lines[Number(/^lines\.(\d+)/.exec(quote.refusal?.path ?? '')?.[1])];
  if (refusedLine) errors.set(refusedLine.article, problem!);
  return { errors, problem, quote };
}

export type Editing = Awaited<ReturnType<typeof loadEditing>>;

interface Baskets {
  readonly saved: readonly SavedLine[];
  /** The member's basket in the last round. */
  readonly last?: readonly SavedLine[] | undefined;
  /** Whether the draft begins as the last basket, and not as the saved one. */
  readonly isAgain?: boolean;
}

/** The draft as it was sent or, on a new visit, as the person left it. */
function chooseDraft(visit: MemberVisit, basket: BasketId, { saved, last = [], isAgain }: Baskets, form?: FormData) {
  const savedDraft = toDraft(saved, visit.format);
  if (form) return readText(form, 'ask') === 'discard' ? savedDraft : readDraft(form);
  return findUnsaved(visit, basket, savedDraft) ?? (isAgain ? toDraft(last, visit.format) : savedDraft);
}

export async function loadEditing(visit: MemberVisit, basket: BasketId, baskets: Baskets) {
  const { roundId: id } = basket;
  const { saved, last = [] } = baskets;
  const usual = new Map([...last, ...saved].map(({ article, quantity }) => [article.code, quantity]));
  const form = visit.form?.has('searched') ? visit.form : undefined;
  const sent = chooseDraft(visit, basket, baskets, form);
  const place = readPlace(form);
  const { articles, sections, chosen, basis, unprovenArticles, version } = await loadArticles(visit, id, sent, place);
  // The round may have taken a newer list since the draft was begun.
  const typed = new Map([...sent].filter(([code]) => chosen.some((one) => one.code === code)));
  const stepOf = (code: string) => [...articles.nodes, ...chosen].find((one) => one.code === code)?.step;
  const draft = form ? applyStep(typed, readText(form, 'ask'), stepOf, visit.format) : typed;
  const elsewhere = chosen.filter(({ code }) => draft.has(code) && !articles.nodes.some((one) => one.code === code));
  const changes = findChanges(draft, toDraft(saved, visit.format), visit.format);
  if (form) keepChanges(visit, basket, changes);
  return {
    draft,
    // A form keeps the version with which it began, until a refusal has told the person of newer prices.
    version: (!visit.refused && form && readText(form, 'version')) || String(version),
    isUnsaved: changes.length > 0,
    usual,
    isNew: saved.length === 0,
    place,
    articles,
    sections,
    elsewhere,
    proof: { basis, unprovenArticles },
    ...(await quoteDraft(visit, id, draft)),
  };
}
