// Merges into a sent basket what was saved on another screen since the form was opened.
import { graphql } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import type { Compared } from '../../../forms/changed-meanwhile';
import { readText } from '../../../forms/form-text';
import { toForm } from '../../../forms/requests';
import { findRowPrefix } from '../../../forms/rows';
import { joinWithDots } from '../../../texts/join';
import { unclear } from '../../../texts/typed';
import type { MemberVisit } from '../../../visit';
import { applyChanges, findChanges, readFirstLines, writeFirstLines, type Change } from './changes';
import { readDraft, toDraft, type Draft, type DraftLine } from './draft';

const document = graphql(`
  query SavedBasket($roundId: ID!, $enterpriseId: ID!, $codes: [String!]!) {
    orderRound(id: $roundId) {
      phase
      articles(first: 100, codes: $codes) {
        nodes {
          code
          name
        }
      }
      basket(enterpriseId: $enterpriseId) {
        lines {
          quantity
          most
          article {
            code
          }
        }
      }
    }
  }
`);

/** The most articles that the query finds by their codes. */
const mostNames = 100;

/** Loads the saved basket, and the names of these articles. */
async function loadRound(form: FormData, { query }: MemberVisit, codes: readonly string[] = []) {
  const ids = { roundId: readText(form, 'roundId'), enterpriseId: readText(form, 'enterpriseId') };
  if (!ids.roundId || !ids.enterpriseId) return undefined;
  return (await query(document, { ...ids, codes: codes.slice(0, mostNames) })).orderRound;
}

/** Copies the form with these lines changed. The other rows keep their numbers, by which questions refer to them. */
function withChangedLines(sentForm: FormData, changes: readonly Change[]): FormData {
  const codes = new Set<unknown>(changes.map(({ code }) => code));
  const articleFields = [...sentForm].filter(([name]) => /^lines\.\d+\.article$/.test(name));
  const oldRows = new Set(articleFields.filter(([, code]) => codes.has(code)).map(([name]) => findRowPrefix(name)));
  const form = toForm([...sentForm].filter(([name]) => !oldRows.has(findRowPrefix(name.replace(/^else\./, '')))));
  for (const [index, { code, typed }] of changes.entries()) {
    if (!typed) continue;
    const row = `lines.${articleFields.length + index}`;
    for (const [name, value] of Object.entries({ article: code, ...typed })) form.append(`${row}.${name}`, value);
  }
  return form;
}

async function describeClashes(form: FormData, visit: MemberVisit, saved: Draft, clashes: readonly Change[]) {
  if (clashes.length === 0) return [];
  const codes = clashes.map(({ code }) => code);
  const articles = (await loadRound(form, visit, codes))?.articles.nodes;
  const write = (line: DraftLine | undefined) =>
    joinWithDots(line?.quantity || '0', line?.most && visit.t('round.basket.upTo', { most: line.most }));
  return clashes.map(({ code, typed }) => {
    const label = articles?.find((article) => article.code === code)?.name ?? code;
    return unclear('CHANGED_MEANWHILE', { label, present: write(saved.get(code)), typed: write(typed) });
  });
}

/** The merged form has the saved lines as its first lines, so the same clash does not stop it a second time. */
export async function mergeSentBasket(sentForm: FormData, visit: MemberVisit): Promise<Compared> {
  const { format, t } = visit;
  const asSent = { form: sentForm, reasons: [] };
  const first = readFirstLines(sentForm);
  const round = first && (await loadRound(sentForm, visit));
  // If the basket can't be changed any more, the API says why.
  if (!first || round?.phase !== 'OPEN') return asSent;
  const savedLines = unlessWithheld(() => round.basket?.lines);
  const saved = savedLines ? toDraft(savedLines, format) : first;
  if (findChanges({ draft: saved, first }, format).length === 0) return asSent;
  // Only the editor has the field `searched`. The other forms are buttons that replace the whole basket.
  if (!sentForm.has('searched')) return { form: sentForm, reasons: [unclear('BASKET_CHANGED', {})] };

  const sentDraft = readDraft(sentForm);
  const { draft, clashes } = applyChanges(saved, findChanges({ draft: sentDraft, first }, format), format);
  const form = withChangedLines(sentForm, findChanges({ draft, first: sentDraft }, format));
  form.set('firstLines', writeFirstLines(saved));
  form.set('notice.done', `${readText(form, 'notice.done') || t('done.setBasket')} ${t('round.basket.merged')}`);
  return { form, reasons: await describeClashes(form, visit, saved, clashes) };
}
