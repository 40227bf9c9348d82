// The part of the home page that shows what a member and its group have saved, and how well it has kept its
// commitments.
import { graphql } from '../../api/graphql';
import { FinishedStage } from '../../components';
import { RecordCard, loadRecord } from '../../parts/members/record';
import { chooseLeadingSaving } from '../../parts/results/estimate';
import { worthFields, WorthInBrief } from '../../parts/results/worth';
import type { Firm, MemberVisit } from '../../visit';
import { loadGroupFigures } from './group-figures';

const document = graphql(
  `
    query OwnResults($firm: ID!) {
      enterprise(id: $firm) {
        ...WorthFields
      }
    }
  `,
  [worthFields],
);

/** @param isFolded whether the cards are folded into one line, which names the member's saving */
export async function loadOwnResults(visit: MemberVisit, firm: Firm, isFolded: boolean) {
  const { t, format, linkAs, linkTo, address } = visit;
  const { enterprise } = await visit.query(document, { firm: firm.id });
  const record = await loadRecord(visit, firm.id);
  const hasHistory = record && (record.entries.length > 0 || record.actions > 0);
  const associationsRecord = <a href={linkTo('records')}>{t('record.association.title')}</a>;
  const title = t('common.youSaved');
  const cards = (
    <>
      {enterprise && <WorthInBrief of={enterprise} title={title} href={linkAs(firm.id, 'benefits', firm.id)} />}
      {await loadGroupFigures(visit)}
      {hasHistory ? (
        <RecordCard of={record} isFolded>
          <a href={linkAs(firm.id, 'records', firm.id)}>{t('record.lender.title')}</a>
          {associationsRecord}
        </RecordCard>
      ) : (
        associationsRecord
      )}
    </>
  );
  if (!isFolded || !enterprise?.results) return cards;
  const { label, value } = chooseLeadingSaving(visit, enterprise.results, title);
  return (
    <FinishedStage title={label} outcome={<b>{format.money(value)}</b>} isOpen={address.search.includes('notKept')}>
      {cards}
    </FinishedStage>
  );
}
