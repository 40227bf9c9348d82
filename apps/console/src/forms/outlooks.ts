// A form's outlook is what the API can say before the form is filled in: whether the viewer may send it, and when it
// needs a third person. Usually one officer enters something and a second approves it. A third person is needed if, for
// example, the entry concerns the second officer's own firm.
// A page is first rendered to collect its forms. If the API has something to say about one, it is rendered again.
import { groupBy, idsOf } from '@jointly/kernel';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../api/graphql';
import { refusalFields } from '../api/refusal.query';
import { asUnavailable } from '../api/unavailable';
import type { FormIdentity } from '../components/draft';
import type { MemberVisit, Outlook, Visit } from '../visit';

const document = graphql(
  `
    query Outlooks($drafts: [DraftInput!], $about: ID) {
      outlooks(drafts: $drafts, about: $about) {
        refusal {
          ...RefusalFields
        }
        thirdPersonCases {
          rule
          isNamed
          hasNobody
          tolerance
          limit {
            amount
            currency
          }
          enterprise {
            id
            name
          }
          person {
            id
            name
          }
        }
      }
    }
  `,
  [refusalFields],
);
/** One situation in which a form needs a third person: a `rule`, and the firm or the officer that it is about. */
type Case = NonNullable<ResultOf<typeof document>['outlooks']>[number]['thirdPersonCases'][number];

/** One query asks about this many forms at most. */
const mostDrafts = 100;
const isId = (text: string): boolean => /^[a-z]+_\w+$/.test(text) && text.length <= 80;

/** Describes a form to the API, by its mutation and the ids among its fixed values, such as `purchaseId`. */
function toDraft({ mutation, values = {} }: FormIdentity) {
  const fields = Object.entries(values).map(([field, value]) => ({ field, id: String(value) }));
  return { mutation, ids: fields.filter(({ field, id }) => /^(id|book|corrects|\w+Id)$/.test(field) && isId(id)) };
}
type Draft = ReturnType<typeof toDraft>;

const toKey = (draft: Draft): string => JSON.stringify(draft);

/** Renders a page once or twice. `render` gets the function that each form calls to learn its outlook. */
export async function renderWithOutlooks(visit: MemberVisit, render: (outlookOf: Visit['outlookOf']) => Response) {
  const drafts = new Map<string, Draft>();
  const page = render((form) => {
    const draft = toDraft(form);
    // Only the last drafts are sent. Deleting first moves a repeated form to the end. So the form that a menu has
    // opened, which is rendered last, is always among them.
    drafts.delete(toKey(draft));
    drafts.set(toKey(draft), draft);
    return undefined;
  });
  if (drafts.size === 0) return page;
  const html = await page.text();
  const outlooks = await loadOutlooks(visit, [...drafts.values()].slice(-mostDrafts), html);
  return outlooks.size === 0 ? new Response(html, page) : render((form) => outlooks.get(toKey(toDraft(form))));
}

async function loadOutlooks(visit: MemberVisit, drafts: Draft[], html: string): Promise<Map<string, Outlook>> {
  const [, , ...path] = visit.address.pathname.split('/');
  // The page is about the first id in its path or, without one, about the consortium whose accounts it shows.
  const about = path.find(isId) ?? visit.book?.id ?? null;
  // If the server is too busy to answer, the page is sent without outlooks. It must not fail, since it may show a new
  // key's secret for the only time.
  const answer = await visit.query(document, { drafts, about }).catch((error: unknown) => void asUnavailable(error));
  const outlooks = new Map<string, Outlook>();
  for (const [index, draft] of drafts.entries()) {
    const { refusal = null, thirdPersonCases = [] } = answer?.outlooks?.[index] ?? {};
    const notes = describeCases(visit, keepRelevantCases(thirdPersonCases, draft, html));
    if (refusal || notes.length > 0) outlooks.set(toKey(draft), { refusal, notes });
  }
  return outlooks;
}

/**
 * Drops the cases that can't arise in this form. A case stays if the draft's ids already point to its firm or officer
 * (`isNamed`), or if the form's HTML has that party's id. For example, a warning about the treasurer's bakery stays
 * only if the bakery is among the form's rows or options.
 */
function keepRelevantCases(cases: readonly Case[], { mutation, ids }: Draft, html: string): Case[] {
  if (cases.length === 0) return [];
  const identifyingTexts = [`name="do" value="${mutation}"`, ...idsOf(ids)];
  const forms =
    html.match(/<form .*?<\/form>/gs)?.filter((form) => identifyingTexts.every((text) => form.includes(text))) ?? [];
  // A link's parameter `for` names the viewer's own firm, which does not make the form concern that firm.
  const content = forms.join().replace(/\bfor=\w+/g, '');
  return cases.filter(({ isNamed, enterprise, person }) => {
    const party = enterprise ?? person;
    return forms.length > 0 && (isNamed || (party && content.includes(party.id)));
  });
}

/** The texts of these rules already say what to do, so no general advice is added. */
const rulesWithOwnRemedy = ['OWN_PAYMENT', 'MANDATE', 'COSTS', 'ABOVE_LIMIT', 'NEXT_STEP', 'SPLIT'];

/** Writes one note for each rule. `hasNobody` means that nobody could be the third person at present. */
function describeCases({ t, format }: MemberVisit, cases: readonly Case[]): Outlook['notes'] {
  const describe = (rule: Case['rule'], casesOfRule: readonly Case[]): string => {
    const names = format.either(casesOfRule.map(({ enterprise, person }) => format.name(enterprise ?? person)));
    const { limit: amount, tolerance } = casesOfRule[0] ?? {};
    const limit = amount ? format.money(amount) : format.percent(tolerance ?? 0);
    const hasNobody = casesOfRule.some((thirdPersonCase) => thirdPersonCase.hasNobody);
    const reason = t(`frame.thirdPerson.${rule}`, { names, limit, hasNobody: String(hasNobody) });
    if (rule === 'ABOVE_LIMIT' && hasNobody) return `${reason} ${t('frame.tooFewApprovers')}`;
    if (rulesWithOwnRemedy.includes(rule)) return reason;
    return `${reason} ${t(hasNobody ? 'frame.thirdPersonIsMissing' : 'frame.thirdPersonIsAsked')}`;
  };
  return [...groupBy(cases, ({ rule }) => rule)].map(([rule, ofRule]) => ({ rule, text: describe(rule, ofRule) }));
}
