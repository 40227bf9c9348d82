// The requests that wait for the viewer's approval, each with its card.
import { difference } from 'es-toolkit';
import { graphql, type ResultRow } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Facts } from '../../components';
import type { ApprovalRequest } from '../../parts/approvals/queue';
import { useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { listRequests, proposalFields } from '../../parts/approvals/decisions';
import { sheetFields, toCodesRequest, type Sheet } from '../../parts/approvals/approve-codes';
import { isAboutPerson, listRequestsAboutPeople } from './approve-people';
import { getDecisionPath, titleAbout } from '../../parts/tasks/proposal-place';
import type { Waiting } from '../../parts/tasks/to-do.query';

export const approvalsDocument = graphql(
  `
    query Approvals {
      proposals(aboutRecords: false) {
        ...ProposalFields
        person {
          id
          name
        }
        samePaper {
          total
          open
        }
        supplier {
          record {
            orders
            onTime
            priceHeld
          }
        }
      }
      signInSheets {
        ...SheetFields
      }
    }
  `,
  [proposalFields, sheetFields],
);

export type Proposal = ResultRow<typeof approvalsDocument, 'proposals'>;

/**
 * Whether a proposal is about a person and can be approved. An `obstacle` is the reason why a proposal can't be
 * approved. Such a proposal gets a separate card, which shows the reason.
 */
const isPersonToApprove = (proposal: Proposal) => isAboutPerson(proposal) && !proposal.obstacle;

interface Approvals {
  readonly all: readonly Proposal[];
  readonly records: readonly ApprovalRequest[];
  readonly sheets: readonly Sheet[];
  readonly waiting: readonly Waiting[];
}

/** Requests about people come first, then those for sign-in codes, then all others, and last the recorded actions. */
export function listAllRequests(visit: MemberVisit, { all, records, sheets, waiting }: Approvals): ApprovalRequest[] {
  const aboutPeople = all.filter(isPersonToApprove);
  const forCodes = all.filter(({ kind }) => kind === 'SIGN_IN');
  const remaining = difference(all, [...aboutPeople, ...forCodes]);
  return [
    ...listRequestsAboutPeople(visit, { proposals: aboutPeople, sheets }),
    ...forCodes.map((proposal) => toCodesRequest(visit, proposal, sheets)),
    ...listRequests(visit, remaining, (proposal) => <ProposalContext proposal={proposal} waiting={waiting} />),
    ...records,
  ];
}

/** Finds the page of a proposal's joint action. The task's copy of the proposal has the fields that name it. */
export function findPlace(waiting: readonly Waiting[], proposalId: string) {
  const proposal = waiting.find(({ subject }) => subject?.id === proposalId)?.subject;
  if (proposal?.__typename !== 'Proposal') return undefined;
  const path = getDecisionPath(proposal);
  // A proposal without a page of its own has the path `['tasks']`.
  return path.length > 1 ? { path, title: titleAbout(proposal) } : undefined;
}

interface ProposalContextProps {
  readonly proposal: Proposal;
  readonly waiting: readonly Waiting[];
}

/** Shows a link to a proposal's joint action, and the record of its supplier. `waiting` has the viewer's tasks. */
function ProposalContext({ proposal, waiting }: ProposalContextProps) {
  const { t, linkTo } = useMemberVisit();
  const place = findPlace(waiting, proposal.id);
  return (
    <>
      {place && <a href={linkTo(...place.path)}>{place.title ?? t('tasks.open')}</a>}
      <SupplierRecord of={proposal.supplier} />
    </>
  );
}

function SupplierRecord({ of: supplier }: { readonly of: Proposal['supplier'] }) {
  const { t, format } = useVisit();
  const record = unlessWithheld(() => supplier?.record);
  if (!record?.orders) return null;
  return (
    <Facts
      of={[
        [t('tasks.record.orders'), format.number(record.orders)],
        [t('tasks.record.onTime'), record.onTime && format.percent(record.onTime)],
        [t('tasks.record.priceHeld'), record.priceHeld && format.percent(record.priceHeld)],
      ]}
    />
  );
}
