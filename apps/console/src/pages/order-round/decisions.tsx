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

/** What the viewer can decide on, and whom the rest waits for. */
export function RoundDecisions({ all }: { readonly all: readonly Proposal[] }) {
  const { t, format, who } = useMemberVisit();
  const waitsForViewer = ({ waitsFor }: Proposal) => waitsFor.some((one) => isViewer(who, one));
  const forOthers = all.filter((one) => !waitsForViewer(one));
  // The notice names the people for whom the first one waits.
  const names = format.either(forOthers[0]?.waitsFor.map(format.name) ?? []);
  const count = (kind: Proposal['kind']) => forOthers.filter((forOther) => forOther.kind === kind).length;
  const title = format.list(
    present([
      count('WORD') > 0 && t('round.paper.waiting', { count: count('WORD') }),
      count('PHONE_ORDER') > 0 && t('round.phone.waiting', { count: count('PHONE_ORDER') }),
      count('INVOICE') > 0 && t('round.invoice.waiting'),
    ]),
  );
  return (
    <>
      <ProposalsToDecide all={all.filter(waitsForViewer)} />
      {forOthers.length > 0 && (
        <Notice tone="wait" title={`${title}.`}>
          {names ? t('round.waitingFor', { names }) : t('round.waitingForNobody')}
        </Notice>
      )}
    </>
  );
}
