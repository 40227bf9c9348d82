// A set-up that was rejected or withdrawn comes back to its proposer as a filled-in form.
import { isEqual } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { Form, Hidden, Input } from '../../components';
import { loadDraft } from '../../parts/approvals/own-entries.query';
import { earlierPaperFields } from '../../parts/corrections/earlier-paper';
import type { Suppliers } from '../../parts/funding/creditor';
import { NextStepCard } from '../../parts/tasks/next-steps';
import { VisitContext, type MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { SetUpFields } from './set-up-fields';

const document = graphql(
  `
    query RejectedSetUps($id: ID!) {
      proposals(mine: true, statuses: [REJECTED], kinds: [CHANGE], about: $id, first: 10) {
        id
        mutation
        isWithdrawn
        evidence {
          ...EarlierPaperFields
        }
        comparisonEvidence {
          ...EarlierPaperFields
        }
      }
    }
  `,
  [earlierPaperFields],
);

/** A price for others that only repeated the members' price is left empty, so that it follows a corrected one. */
async function loadSetUpDraft(visit: MemberVisit, proposalId: string) {
  const values = new Map((await loadDraft(visit, proposalId))?.values);
  if (isEqual(values.get('tariff.member'), values.get('tariff.nonMember'))) values.delete('tariff.nonMember');
  return { mutation: 'commissionAsset', values };
}

export async function setUpAgain(visit: MemberVisit, asset: Asset, suppliers: Suppliers | undefined) {
  const { t } = visit;
  const { id: assetId, title, currency, meterUnit: unit } = asset;
  const { proposals } = await visit.query(document, { id: assetId });
  const proposal = proposals?.find(({ mutation }) => mutation === 'registerAsset' || mutation === 'commissionAsset');
  if (!proposal) return undefined;
  return (
    <VisitContext.Provider value={{ ...visit, draft: await loadSetUpDraft(visit, proposal.id) }}>
      <NextStepCard title={t('equipment.setUp.again')} note={!proposal.isWithdrawn && t('equipment.setUp.rejected')}>
        <Form mutation="commissionAsset" values={{ assetId }} submit={t('equipment.setUp.submit')}>
          <Hidden values={{ title }} />
          <SetUpFields
            currency={currency}
            suppliers={suppliers}
            papers={proposal}
            isOfConsortium={asset.owner.kind === 'CONSORTIUM'}
          />
          {unit && <Input name="reading" label={t('equipment.meterReading', { unit })} required />}
        </Form>
      </NextStepCard>
    </VisitContext.Provider>
  );
}
