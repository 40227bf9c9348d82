// Shows the proposals that wait for a second person's approval in an order round or a supply agreement.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Notice, present } from '../../components';
import { proposalFields, ProposalsToDecide } from '../../parts/approvals/decisions';
import { isViewer, useMemberVisit, type MemberVisit } from '../../visit';

export const waitingFields = graphql(
  `
    fragment RoundProposalFields on Proposal {
      waitsFor {
        id
        name
      }
      ...ProposalFields
    }
  `,
  [proposalFields],
);
type Proposal = ResultOf<typeof waitingFields>;

export const mayDecide = ({ who }: MemberVisit, { waitsFor }: Proposal): boolean =>
  waitsFor.some((person) => isViewer(who, person));

/** Shows the proposals on which the viewer can decide, and says whom the others wait for. */
export function RoundDecisions({ proposals }: { readonly proposals: readonly Proposal[] }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const waitsForViewer = (proposal: Proposal) => mayDecide(visit, proposal);
  const proposalsForOthers = proposals.filter((proposal) => !waitsForViewer(proposal));
  // The notice names the people who can approve the first of these proposals.
  const names = format.either(proposalsForOthers[0]?.waitsFor.map(format.name) ?? []);
  const countKind = (kind: Proposal['kind']) => proposalsForOthers.filter((proposal) => proposal.kind === kind).length;
  const title = format.list(
    present([
      // A `WORD` is a command from a member's signed paper.
      countKind('WORD') > 0 && t('round.paper.waiting', { count: countKind('WORD') }),
      countKind('PHONE_ORDER') > 0 && t('round.phone.waiting', { count: countKind('PHONE_ORDER') }),
      countKind('INVOICE') > 0 && t('round.invoice.waiting'),
    ]),
  );
  const whoApproves = title ? t('round.waitingFor', { names }) : t('task.waitsFor', { step: 'decide', names });
  return (
    <>
      <ProposalsToDecide all={proposals.filter(waitsForViewer)} />
      {proposalsForOthers.length > 0 && (
        <Notice tone="wait" title={title && `${title}.`}>
          {names ? whoApproves : t('round.waitingForNobody')}
        </Notice>
      )}
    </>
  );
}
