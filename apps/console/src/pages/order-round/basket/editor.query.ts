// Loads what the form of a basket shows: a page of articles, and the draft with its price. A basket is what one member
// orders in a round, and the draft is the basket as it is typed so far. The form's buttons named `ask` save nothing.
// They send the form back to its page to search, turn the page, or change or discard the draft.
import { orThrow } from '@jointly/kernel';
import { chunk, mapAsync } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import { readText } from '../../../forms/form-text';
import type { MemberVisit } from '../../../visit';
import { refusalFields } from '../../../api/refusal.query';
import { articleFields } from '../fields.query';
import { readDraft, readLine, applyStep, toDraft, type Draft, type SavedLine } from './draft';
import { applyChanges, findChanges, readFirstLines, type EditedBasket } from './changes';
import { findUnsaved, keepChanges, writeScreens, type BasketId } from './unsaved';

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

const quoteDocument = graphql(
  `
    query BasketQuote($id: ID!, $lines: [BasketLineInput!]!) {
      orderRound(id: $id) {
        basketQuote(lines: $lines) {
          mostToPay {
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
            ...RefusalFields
            path
          }
        }
      }
    }
  `,
  [refusalFields],
);

/** The most lines that the API prices at once. */
const mostLines = 200;

/** The most articles that one query finds by their codes. */
const codesPerQuery = 100;

/** Reads which articles the person is looking at: the search, the section and the page. */
function readView(form = new FormData()) {
  const search = readText(form, 'q').trim();
  const section = readText(form, 'section');
  // The form sends this key back in the field `searched`. A different key means a new search, which begins on page one.
  const searchKey = JSON.stringify([search, section]);
  const isSameSearch = readText(form, 'searched') === searchKey;
  // A button that turns the page sends "page:" and the cursor.
  const requestedCursor = /^page:(.*)$/.exec(readText(form, 'ask'))?.[1];
  const after = isSameSearch ? (requestedCursor ?? readText(form, 'after')) : '';
  return { search, section, searchKey, after };
}

/** Loads one page of the round's articles, and as `chosen` the articles of the draft. */
async function loadArticles(
  { query }: MemberVisit,
  id: string,
  draft: Draft,
  { search, section, after }: ReturnType<typeof readView>,
) {
  const page = { id, search: search || null, section: section || null, after: after || null };
  const loadWithCodes = async (codes: string[]) => {
    const { orderRound } = await query(articlesDocument, { ...page, codes });
    return orThrow(orderRound, 'the round');
  };
  // A draft that is too long keeps its lines, so that the member can choose which to remove.
  const draftCodes = [...draft.keys()].slice(0, 2 * mostLines);
  const [firstCodes = [], ...furtherCodes] = chunk(draftCodes, codesPerQuery);
  const firstAnswer = await loadWithCodes(firstCodes);
  const answers = [firstAnswer, ...(await mapAsync(furtherCodes, loadWithCodes))];
  return { ...firstAnswer, chosen: answers.flatMap(({ chosen }) => chosen.nodes) };
}

/**
 * Asks the API for the price of the draft. `errors` has a message for each faulty line, by its article's code.
 * `problem` is the message that is shown above the form.
 */
async function quoteDraft({ query, format, t }: MemberVisit, id: string, draft: Draft) {
  const errors = new Map<string, string>();
  const lines: { article: string; quantity: string; most: string }[] = [];
  for (const [article, typedLine] of draft) {
    const line = readLine(typedLine, format);
    if ('code' in line) errors.set(article, t.refusal(line));
    else lines.push({ article, ...line });
  }
  if (lines.length > mostLines) return { errors, problem: t('round.basket.tooLong', { most: mostLines }) };

  const { orderRound } = await query(quoteDocument, { id, lines });
  const quote = orThrow(orderRound, 'the round').basketQuote;
  if (!quote.refusal) return { errors, problem: [...errors.values()][0], quote };

  const problem = format.refusal(quote.refusal);
  // The refusal of one line has a path such as `lines.3.quantity`.
  const refusedIndex = Number(/^lines\.(\d+)/.exec(quote.refusal.path ?? '')?.[1]);
  const refusedLine = lines[refusedIndex];
  if (refusedLine) errors.set(refusedLine.article, problem);
  return { errors, problem, quote };
}

export type Editing = Awaited<ReturnType<typeof loadEditing>>;

interface Baskets {
  readonly saved: readonly SavedLine[];
  /** The member's basket in the last round. */
  readonly last?: readonly SavedLine[] | undefined;
  /** Whether the draft begins as a copy of the last round's basket, instead of the saved basket. */
  readonly isAgain?: boolean;
}

/** Returns the saved basket with the changes in the sent form or, without a form, with those that the person left. */
function chooseDraft(
  visit: MemberVisit,
  basket: BasketId,
  { saved: savedLines, last: lastBasketLines = [], isAgain }: Baskets,
  form?: FormData,
): EditedBasket {
  const { format } = visit;
  const saved = toDraft(savedLines, format);
  if (!form) {
    const draft = isAgain ? toDraft(lastBasketLines, format) : saved;
    return findUnsaved(visit, basket, saved) ?? { draft, first: saved };
  }
  if (readText(form, 'ask') === 'discard') return { draft: saved, first: saved };
  const changes = findChanges({ draft: readDraft(form), first: readFirstLines(form) ?? saved }, format);
  return applyChanges(saved, changes, format);
}

/** Loads all that the form shows. If the form was sent, it also applies its button and keeps the unsaved changes. */
export async function loadEditing(visit: MemberVisit, basket: BasketId, baskets: Baskets) {
  const { roundId: id } = basket;
  const { saved: savedLines, last: lastBasketLines = [] } = baskets;
  const usualQuantities = new Map(
    [...lastBasketLines, ...savedLines].map(({ article, quantity }) => [article.code, quantity]),
  );
  // The page has several forms. Only the basket's form has the field `searched`.
  const form = visit.form?.has('searched') ? visit.form : undefined;
  // `first` has the saved lines from which the person began. What differs from them is the person's change.
  const { draft: incomingDraft, first } = chooseDraft(visit, basket, baskets, form);
  // A person can have the basket open on several screens. `screens` has the id of this form and of those whose unsaved
  // changes it shows, so that it replaces only these changes.
  const screens = form ? readText(form, 'screens') : writeScreens(visit, basket);
  const view = readView(form);
  const { articles, sections, chosen, basis, unprovenArticles, version } = await loadArticles(
    visit,
    id,
    incomingDraft,
    view,
  );

  // The round may have taken a newer price list since the draft was begun, so articles may be gone.
  const draftOfListedArticles = new Map(
    [...incomingDraft].filter(([code]) => chosen.some((article) => article.code === code)),
  );
  // An article's step is the quantity that its buttons + and − add or remove. `applyStep` carries out such a click.
  const findStep = (code: string) => [...articles.nodes, ...chosen].find((article) => article.code === code)?.step;
  const draft = form
    ? applyStep(draftOfListedArticles, readText(form, 'ask'), findStep, visit.format)
    : draftOfListedArticles;

  const isOnPage = (code: string) => articles.nodes.some((article) => article.code === code);
  const chosenOnOtherPages = chosen.filter(({ code }) => draft.has(code) && !isOnPage(code));
  const changes = findChanges({ draft, first }, visit.format);
  if (form) keepChanges(visit, basket, form, changes);

  // The version says which prices the person has seen. A form keeps the version with which it began, so that saving is
  // refused if the prices have changed since. After a refusal, the form gets the current version.
  const versionInForm = form && !visit.refused ? readText(form, 'version') : '';
  return {
    draft,
    first,
    screens,
    version: versionInForm || String(version),
    isUnsaved: changes.length > 0,
    usualQuantities,
    isNew: savedLines.length === 0,
    view,
    articles,
    sections,
    chosenOnOtherPages,
    proof: { basis, unprovenArticles },
    ...(await quoteDraft(visit, id, draft)),
  };
}
