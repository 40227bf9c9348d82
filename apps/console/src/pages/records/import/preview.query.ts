// Reads a spreadsheet of past actions for its preview, and asks the API what the import would do with each action.
import { currencyDigits, orThrow } from '@jointly/kernel';
import { pastActionLimits, pastActions, type ActionLine, type ListRow } from '@jointly/tables';
import { loadAll } from '../../../api/all';
import { graphql, type ResultField } from '../../../api/graphql';
import { loadList } from '../../../parts/lists/load-list';
import { loadSuppliers } from '../../../parts/pickers/parties';
import type { MemberVisit } from '../../../visit';
import { refusalFields } from '../../../api/refusal.query';

const membersDocument = graphql(`
  query MembersOfPastActions($after: String) {
    enterprises(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        memberNumber
        village
        membership
      }
    }
  }
`);

const planDocument = graphql(
  `
    query PastActionList($text: String, $file: String, $choices: ListChoicesInput) {
      pastActionList(text: $text, file: $file, choices: $choices) {
        actions {
          row
          kind
          title
          happenedAt
          shares {
            enterprise {
              name
            }
            amount {
              amount
              currency
            }
            tax {
              amount
              currency
            }
          }
          paidBy {
            enterprise {
              name
            }
            amount {
              amount
              currency
            }
          }
          status
          isSent
          similarRow
          total {
            amount
            currency
          }
          saved {
            amount
            currency
          }
          recordedAction {
            id
            total {
              amount
              currency
            }
          }
          question {
            code
            options
            answer
          }
          refusal {
            ...RefusalFields
          }
          similarActions {
            id
            title
          }
        }
      }
    }
  `,
  [refusalFields],
);

export type PlannedAction = ResultField<typeof planDocument, 'pastActionList'>['actions'][number];

/** Marks the first row of each refused action as wrong, so that the person corrects it or leaves the action out. */
function withRefusals(
  { format }: MemberVisit,
  rows: readonly ListRow<ActionLine>[],
  actions: readonly PlannedAction[],
) {
  const refusals = new Map(actions.map(({ row, refusal }) => [row, refusal]));
  return rows.map((row): ListRow<ActionLine> => {
    const refusal = refusals.get(row.place);
    if (!refusal) return row;
    return {
      ...row,
      status: 'WRONG',
      remarks: [{ code: 'ACTION_REFUSED', values: { subject: refusal.code, why: format.refusal(refusal) } }],
    };
  });
}

/** Returns undefined if no list was sent, and the reason if it can't be read. */
export async function loadPreview(visit: MemberVisit) {
  const { currency } = orThrow(visit.who.association, 'the association');
  const enterprises = await loadAll(async (after) => (await visit.query(membersDocument, { after })).enterprises);
  const members = enterprises.filter(({ membership }) => membership !== 'NONE');
  const suppliers = await loadSuppliers(visit);
  const known = { currency, decimals: currencyDigits(currency), members, suppliers, isPreview: true };
  const list = await loadList(visit, pastActions, known, {
    needsNoConfirmation: true,
    mostRows: pastActionLimits.rows,
  });
  if (typeof list !== 'object') return list;
  if (list.faults.some(({ code }) => code === 'TOO_MANY_ACTIONS'))
    return visit.t('list.remarks.TOO_MANY_ACTIONS', pastActionLimits);
  const variables = { ...list.content, choices: list.choices as never };
  const plan = list.summary?.length ? (await visit.query(planDocument, variables)).pastActionList : undefined;
  const actions = plan?.actions ?? [];
  return { list: { ...list, rows: withRefusals(visit, list.rows, actions) }, actions, members, currency };
}
export type Preview = Extract<Awaited<ReturnType<typeof loadPreview>>, object>;
