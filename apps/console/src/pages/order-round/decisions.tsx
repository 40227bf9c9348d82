// What waits for a second person in a round or an agreement.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Input, Notice, present } from '../../components';
import { proposalFields, ProposalsToDecide, RejectForm } from '../../parts/approvals/decisions';
import { isViewer, useMemberVisit } from '../../visit';

export const waitingFields = graphql(
  `
    fragment RoundProposalFields on Proposal {
      proposedBy {
        id
      }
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

/** Takes back a basket that the viewer entered, such as one for the wrong member. An order by phone would bind otherwise. */
function TakeBack({ all }: { readonly all: readonly Proposal[] }) {
  const { t, format, who } = useMemberVisit();
  const own = all.filter(({ enterprise, proposedBy }) => enterprise && isViewer(who, proposedBy));
  if (own.length === 0) return null;
  const options = Object.fromEntries(own.map(({ id, enterprise }) => [id, format.name(enterprise)]));
  return (
    <RejectForm title={t('round.takeBack')} button={t('batch.takeBack')}>
      <Input name="decisions.0.proposalId" label={t('common.member')} options={options} blank="" required />
    </RejectForm>
  );
}

/** What the viewer can decide on, and whom the rest waits for. */
export function RoundDecisions({ all }: { readonly all: readonly Proposal[] }) {
  const { t, format, who } = useMemberVisit();
  const waitsForViewer = ({ waitsFor }: Proposal) => waitsFor.some((one) => isViewer(who, one));
  const forOthers = all.filter((one) => !waitsForViewer(one));
  // The notice names the people for whom the first one waits.
  const names = format.either(forOthers[0]?.waitsFor.map(format.name) ?? []);
  const count = (kind: Proposal['kind']) => forOthers.filter((one) => one.kind === kind).length;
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
      <TakeBack all={forOthers} />
    </>
  );
}
