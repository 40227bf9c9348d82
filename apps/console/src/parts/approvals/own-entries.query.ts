// Loads the viewer's entries that wait for a second person, and the entry that they are about to enter again.
import type { ResultOf } from 'gql.tada';
import { actionKinds, groupBy } from '@jointly/kernel';
import { graphql, type ResultRow } from '../../api/graphql';
import type { Draft } from '../../components/draft';
import type { MemberVisit } from '../../visit';
import { proposalTaskFields } from '../tasks/to-do.query';
import { isValidIdOf } from '../joint-actions/folders';
import { changeFields, valueFields } from './change-words';

const document = graphql(
  `
    query OwnEntries($about: ID, $first: Int!, $skip: Int) {
      proposals(mine: true, statuses: [OPEN], withoutDormant: true, about: $about, first: $first, skip: $skip) {
        id
        mutation
        isCorrection
        mayWithdraw
        noApprover
        approvers: waitsFor(first: 4) {
          name
        }
        proposedAt
        ...ProposalTaskFields
        ...ChangeFields
      }
    }
  `,
  [proposalTaskFields, changeFields],
);
export type OwnEntry = ResultRow<typeof document, 'proposals'>;

export const entriesPerPage = 20;

/** Loads the newest entries first. It asks for one more than a page shows, to find out whether there are older ones. */
export async function loadOwnEntries(visit: MemberVisit, filter: { readonly about?: string; readonly skip?: number }) {
  return (await visit.query(document, { ...filter, first: entriesPerPage + 1 })).proposals ?? [];
}

const draftDocument = graphql(
  `
    query Draft($id: ID!) {
      node(id: $id) {
        __typename
        ... on Proposal {
          mutation
          enterprise {
            id
          }
          proposedBy {
            id
          }
          changes {
            field
            after {
              ...ChangeValueFields
              subject {
                id
              }
            }
          }
        }
      }
    }
  `,
  [valueFields],
);
type EnteredProposal = Extract<ResultOf<typeof draftDocument>['node'], { __typename: 'Proposal' }>;
type EnteredValue = NonNullable<EnteredProposal['changes']>[number]['after'][number];

/** Returns a value as a form's field takes it. A reference becomes the id of the thing that it refers to. */
function toFormValue({ type, text, at, money, unitPrice, quantity, subject }: EnteredValue) {
  if (type === 'REFERENCE') return subject?.id;
  return money ?? unitPrice ?? quantity ?? at ?? text;
}

/** The lists whose rows people type freely. The rows of other forms are fixed, and may come in another order. */
const freeLists = [
  'buyAtKnownPrice.tiers',
  'buyAtKnownPrice.charges',
  'declareBaseline.schedule',
  'recordOffer.tiers',
  'proposeCampaignBudget.lines',
];

/** Returns the values of a proposal by the names of the form's fields, such as "amount" or "lines.0.name". */
function collectFormValues(mutation: string, changes: NonNullable<EnteredProposal['changes']>) {
  const formValues = new Map<string, ReturnType<typeof toFormValue>>();
  for (const [field, rows] of groupBy(changes, (change) => change.field)) {
    if (freeLists.includes(`${mutation}.${field}`)) {
      for (const [index, row] of rows.entries()) {
        for (const cell of row.after) formValues.set(`${field}.${index}.${cell.field}`, toFormValue(cell));
      }
      continue;
    }

    const [value, ...furtherValues] = rows.flatMap(({ after }) => after);
    const hasSingleValue = value?.field === field && furtherValues.length === 0;
    if (hasSingleValue) formValues.set(field, toFormValue(value));
  }
  return formValues;
}

/**
 * Loads the values of an earlier proposal, to fill its form again. The proposal must be the viewer's own, so that no
 * link can put another person's values into a form.
 */
export async function loadDraft(visit: MemberVisit, id: string): Promise<Draft | undefined> {
  const { node } = await visit.query(draftDocument, { id });
  if (node?.__typename !== 'Proposal' || node.proposedBy?.id !== visit.who.me?.person?.id) return undefined;
  const { mutation, changes, enterprise } = node;
  if (!mutation || !changes) return undefined;
  const values = collectFormValues(mutation, changes);
  // Without its member, the draft would fit the form in any member's row.
  if (enterprise && !values.has('enterpriseId')) values.set('enterpriseId', enterprise.id);
  return { mutation, values };
}

/** The entries loaded for each request. The key is the object `who`, which all copies of a request's visit share. */
const entriesByRequest = new WeakMap<MemberVisit['who'], readonly OwnEntry[]>();

/** Returns the viewer's waiting entries about the page's subject, which `withOwnEntries` has loaded before. */
export const ownEntriesHere = ({ who }: MemberVisit): readonly OwnEntry[] => entriesByRequest.get(who) ?? [];

const kindsWithOwnEntries = actionKinds.filter((kind) => kind !== 'recordedAction');

export const isIdWithProposals = (id: string): boolean =>
  isValidIdOf(id, ...kindsWithOwnEntries) || /^(agreement|mark|dispute)_\w+$/.test(id);

/** Prepares a page: loads the entries about the thing with this id, and the draft that `?again=` names. */
export async function withOwnEntries(visit: MemberVisit, id = ''): Promise<MemberVisit> {
  if (isIdWithProposals(id)) entriesByRequest.set(visit.who, await loadOwnEntries(visit, { about: id }));
  const proposalId = visit.address.searchParams.get('again') ?? '';
  const isProposalId = /^proposal_[\w-]+$/.test(proposalId);
  if (!isProposalId) return visit;
  return { ...visit, draft: await loadDraft(visit, proposalId) };
}
