// What waits for a second person in a round or an agreement.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Notice, present } from '../../components';
import { proposalFields, ProposalsToDecide } from '../../parts/approvals/decisions';
import { isViewer, useMemberVisit } from '../../visit';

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

/** Shows the proposals on which the viewer can decide, and says whom the others wait for. */
export function RoundDecisions({ proposals }: { readonly proposals: readonly Proposal[] }) {
  const { t, format, who } = useMemberVisit();
  const waitsForViewer = ({ waitsFor }: Proposal) => waitsFor.some((person) => isViewer(who, person));
  const forOthers = proposals.filter((proposal) => !waitsForViewer(proposal));
  // The notice names the people for whom the first one waits.
  const names = format.either(forOthers[0]?.waitsFor.map(format.name) ?? []);
  const countKind = (kind: Proposal['kind']) => forOthers.filter((proposal) => proposal.kind === kind).length;
  const title = format.list(
    present([
      // A `WORD` is a command from a member's signed paper.
      countKind('WORD') > 0 && t('round.paper.waiting', { count: countKind('WORD') }),
      countKind('PHONE_ORDER') > 0 && t('round.phone.waiting', { count: countKind('PHONE_ORDER') }),
      countKind('INVOICE') > 0 && t('round.invoice.waiting'),
    ]),
  );
  return (
    <>
      <ProposalsToDecide all={proposals.filter(waitsForViewer)} />
      {forOthers.length > 0 && (
        <Notice tone="wait" title={`${title}.`}>
          {names ? t('round.waitingFor', { names }) : t('round.waitingForNobody')}
        </Notice>
      )}
    </>
  );
}
