// A page shows no form that its viewer can't send, and a form says when it needs a third person. The API knows both.
// So a page is rendered to find its forms, and rendered again if the API has something to say about one of them.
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
type Case = NonNullable<ResultOf<typeof document>['outlooks']>[number]['thirdPersonCases'][number];

const mostDrafts = 100;
const isId = (text: string): boolean => /^[a-z]+_\w+$/.test(text) && text.length <= 80;

function toDraft({ mutation, values = {} }: FormIdentity) {
  const fields = Object.entries(values).map(([field, value]) => ({ field, id: String(value) }));
  return { mutation, ids: fields.filter(({ field, id }) => /^(id|book|corrects|\w+Id)$/.test(field) && isId(id)) };
}
type Draft = ReturnType<typeof toDraft>;

const toKey = (draft: Draft): string => JSON.stringify(draft);

export async function renderWithOutlooks(visit: MemberVisit, render: (outlookOf: Visit['outlookOf']) => Response) {
  const drafts = new Map<string, Draft>();
  const page = render((form) => {
    const draft = toDraft(form);
    // The form that a menu has opened is rendered last. It moves to the end, which a long page does not cut off.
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
  const about = path.find(isId) ?? visit.book?.id ?? null;
  // A busy server still sends the finished page, which may show a key's secret for the only time.
  const answer = await visit.query(document, { drafts, about }).catch((error: unknown) => void asUnavailable(error));
  const outlooks = new Map<string, Outlook>();
  for (const [index, draft] of drafts.entries()) {
    const { refusal = null, thirdPersonCases = [] } = answer?.outlooks?.[index] ?? {};
    const notes = describeCases(visit, keepRelevantCases(thirdPersonCases, draft, html));
    if (refusal || notes.length > 0) outlooks.set(toKey(draft), { refusal, notes });
  }
  return outlooks;
}

/** Keeps the cases of the firms and officers that the form is about, or has among its rows and options. */
function keepRelevantCases(cases: readonly Case[], { mutation, ids }: Draft, html: string): Case[] {
  if (cases.length === 0) return [];
  const identifyingTexts = [`name="do" value="${mutation}"`, ...idsOf(ids)];
  const forms =
    html.match(/<form .*?<\/form>/gs)?.filter((form) => identifyingTexts.every((text) => form.includes(text))) ?? [];
  // Links name the viewer's own firm in `for`.
  const content = forms.join().replace(/\bfor=\w+/g, '');
  return cases.filter(({ isNamed, enterprise, person }) => {
    const party = enterprise ?? person;
    return forms.length > 0 && (isNamed || (party && content.includes(party.id)));
  });
}

const rulesWithOwnRemedy = ['OWN_PAYMENT', 'MANDATE', 'COSTS', 'ABOVE_LIMIT', 'NEXT_STEP', 'SPLIT'];

function describeCases({ t, format }: MemberVisit, cases: readonly Case[]): string[] {
  return [...groupBy(cases, ({ rule }) => rule)].map(([rule, casesOfRule]) => {
    const names = format.either(casesOfRule.map(({ enterprise, person }) => format.name(enterprise ?? person)));
    const { limit: amount, tolerance } = casesOfRule[0] ?? {};
    const limit = amount ? format.money(amount) : format.percent(tolerance ?? 0);
    const hasNobody = casesOfRule.some((thirdPersonCase) => thirdPersonCase.hasNobody);
    const reason = t(`frame.thirdPerson.${rule}`, { names, limit, hasNobody: String(hasNobody) });
    if (rule === 'ABOVE_LIMIT' && hasNobody) return `${reason} ${t('frame.tooFewApprovers')}`;
    if (rulesWithOwnRemedy.includes(rule)) return reason;
    return `${reason} ${t(hasNobody ? 'frame.thirdPersonIsMissing' : 'frame.thirdPersonIsAsked')}`;
  });
}
