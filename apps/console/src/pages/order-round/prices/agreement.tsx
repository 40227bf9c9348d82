// The page of a supply agreement, which holds the prices and terms at which rounds buy from one supplier. The page
// shows the version that waits for approval, the terms in force, the history of versions, and the rounds.
import { sortBy } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import { withQuery } from '../../../address/with-query';
import { maySend } from '../../../api/mutations';
import { unlessWithheld } from '../../../api/withheld';
import {
  Badge,
  Card,
  Columns,
  LinkButton,
  MenuFormWithReason,
  MenuLink,
  Meter,
  Notice,
  Timeline,
} from '../../../components';
import type { Page } from '../../../page';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { ProposalsToDecide, type Proposal } from '../../../parts/approvals/decisions';
import { actsAsCoordinator, roundsTable } from '../list';
import { joinWithDots } from '../../../texts/join';
import {
  agreementDocument,
  findAgreementVersion,
  type Agreement,
  getVersionStatusKey,
  type AgreementProps,
} from './agreement.query';
import { articlePage } from './article';
import { loadChanges, changesTable, ChangeSummary } from './changes';
import { editedRowsTable } from './edited-rows';
import { Interests } from '../../../parts/members/interests';
import { openPage } from './open';
import { articlesTable } from './price-list';
import { MissingProof, ProofToCheck } from './proof';
import { RhythmCard, rhythmPage } from './rhythm';
import { TermsFacts } from './terms';
import { withHeader } from '../../../parts/page-content';

export function StatusBadge({ agreement }: { readonly agreement: Agreement }) {
  const { t, format } = useVisit();
  const currentVersion = findAgreementVersion(agreement, 'CURRENT');
  if (findAgreementVersion(agreement, 'PROPOSED')) return <Badge tone="wait">{t('round.version.PROPOSED')}</Badge>;
  if (!currentVersion)
    return (
      <Badge>{t(agreement.hasEnded ? 'round.agreement.ended' : getVersionStatusKey(agreement.versions[0]))}</Badge>
    );
  const { expiresAt } = currentVersion.terms;
  if (Date.parse(expiresAt) <= Date.parse(format.now)) return <Badge tone="bad">{t('round.agreement.expired')}</Badge>;
  return <Badge tone="good">{t('round.agreement.until', { day: format.lastDay(expiresAt) })}</Badge>;
}

/**
 * Renders the version that waits for approval, with the prices that the version changes. A supplier's first price list
 * has nothing to be compared with, so all its articles are listed. Without such a version, it shows only other requests.
 */
async function renderProposedVersion(visit: MemberVisit, agreement: Agreement, proposals: readonly Proposal[]) {
  const { t, format } = visit;
  const version = findAgreementVersion(agreement, 'PROPOSED');
  const decisions = <ProposalsToDecide all={sortBy(proposals, [({ kind }) => Number(kind !== 'AWARD')])} />;
  if (!version?.priceList) return decisions;
  const priceListId = version.priceList.id;
  const changes = await loadChanges(visit, priceListId);
  const title = t('round.agreement.proposed', { supplier: format.name(agreement.supplier) });
  return (
    <>
      {changes && (
        <Card title={title}>
          <ChangeSummary of={changes} />
        </Card>
      )}
      <MissingProof of={version} />
      <ProofToCheck of={version} />
      {decisions}
      {!proposals.some(({ kind }) => kind === 'AWARD') && (
        <Notice tone="wait" title={`${title}.`}>
          {t('round.agreement.waits')}
        </Notice>
      )}
      {await editedRowsTable(visit, priceListId)}
      {changes ? await changesTable(visit, priceListId) : await articlesTable(visit, priceListId)}
    </>
  );
}

function CurrentTerms({ agreement }: AgreementProps) {
  const { t, format, linkTo } = useMemberVisit();
  const version =
    findAgreementVersion(agreement, 'CURRENT') ?? orThrow(agreement.versions[0], 'a version of the agreement');
  const { terms, priceList } = version;
  // The ceiling is the most that the orders of 365 days may cost. Only viewers who may see totals learn how much of the
  // ceiling is used.
  const ceilingUse = unlessWithheld(() => agreement.ceiling);
  return (
    <Card
      title={t('common.terms')}
      note={t('round.withoutTax')}
      action={priceList && <a href={linkTo('rounds', priceList.id)}>{t('round.agreement.prices')}</a>}
    >
      <TermsFacts terms={terms} />
      {version.status === 'CURRENT' && !findAgreementVersion(agreement, 'PROPOSED') && <MissingProof of={version} />}
      {ceilingUse && (
        <div>
          <p>
            {t('round.agreement.used', {
              ordered: format.money(ceilingUse.ordered),
              ceiling: format.money(ceilingUse.ceiling),
            })}
          </p>
          <Meter value={ceilingUse.ordered} of={ceilingUse.ceiling} />
        </div>
      )}
      {maySend(agreement, 'endSupplyAgreement') && (
        <MenuFormWithReason
          isDangerous
          title={t('round.agreement.end')}
          mutation="endSupplyAgreement"
          values={{ agreementId: agreement.id }}
        />
      )}
    </Card>
  );
}

/** Describes a version as an entry of the timeline, with links to its price list and its papers. */
function toTimelineEntry({ t, format, linkTo }: MemberVisit, version: Agreement['versions'][number]) {
  const { evidence, pricesAloneEvidence, approvedBy } = version;
  const priceList = orThrow(version.priceList, 'the price list of a version');
  return {
    at: version.proposedAt,
    text: (
      <>
        <a href={linkTo('rounds', priceList.id)}>{t('round.agreement.version', { version: version.version })}</a>
        {` · ${t(getVersionStatusKey(version))} `}
        {evidence.path && <a href={evidence.path}>{t('round.propose.offer')}</a>}
        {pricesAloneEvidence?.path && (
          <>
            {' · '}
            <a href={pricesAloneEvidence.path}>{t('round.propose.shopProof')}</a>
          </>
        )}
      </>
    ),
    note: joinWithDots(
      format.name(version.proposedBy),
      approvedBy.length > 0 && t('round.agreement.approvedBy', { names: format.list(approvedBy.map(format.name)) }),
      !version.isWithdrawn && version.rejection,
    ),
  };
}

function Versions({ agreement }: AgreementProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const entries = agreement.versions.map((version) => toTimelineEntry(visit, version));
  return (
    <Card title={t('round.agreement.versions')}>
      <Timeline entries={entries} />
    </Card>
  );
}

/**
 * Shows the agreement with this id. `part` is the next segment of the path, and chooses one of the pages with a form.
 */
export const agreementPage: Page = async (visit, id = '', part) => {
  const { t, format, linkTo } = visit;
  const answer = await visit.query(agreementDocument, { id });
  const agreement = answer.supplyAgreement;
  if (!agreement) return undefined;
  if (part === 'article') return articlePage(visit, agreement);
  if (part === 'repeat') return rhythmPage(visit, agreement);
  if (part === 'open') return openPage(visit, agreement);
  if (part) return undefined;
  const proposals = unlessWithheld(() => answer.proposals)?.filter(({ subject }) => subject?.id === id) ?? [];
  const actions = actsAsCoordinator(visit) && (
    <>
      <LinkButton href={withQuery(linkTo('rounds', 'import'), { supplier: agreement.supplier?.id })}>
        {t('round.import.title')}
      </LinkButton>
      {(findAgreementVersion(agreement, 'PROPOSED') ?? findAgreementVersion(agreement, 'CURRENT')) && (
        <MenuLink href={linkTo('rounds', id, 'article')} label={t('round.oneArticle.title')} />
      )}
      <MenuLink href={linkTo('edit', id)} label={t('edit.correctCode')} />
      {!agreement.rhythm && maySend(agreement, 'repeatRounds') && (
        <MenuLink href={linkTo('rounds', id, 'repeat')} label={t('round.rhythm.start')} />
      )}
      {findAgreementVersion(agreement, 'CURRENT') && (
        <LinkButton
          href={linkTo('rounds', id, 'open')}
          look={proposals.length > 0 || agreement.rhythm ? 'plain' : 'primary'}
        >
          {t('round.open.title')}
        </LinkButton>
      )}
    </>
  );
  return withHeader(
    {
      title: format.name(agreement.supplier),
      note: joinWithDots(t('round.agreement.title'), agreement.code),
      badge: <StatusBadge agreement={agreement} />,
      back: [linkTo('rounds', 'prices'), t('round.prices.title')],
      actions,
    },
    <>
      {agreement.hasEnded && <Notice title={`${t('round.agreement.ended')}.`}>{agreement.endReason}</Notice>}
      {await renderProposedVersion(visit, agreement, proposals)}
      <RhythmCard agreement={agreement} />
      <Columns>
        <CurrentTerms agreement={agreement} />
        <Versions agreement={agreement} />
      </Columns>
      {agreement.party && (
        <Interests
          of={agreement.party}
          mayEnd={(statedOn) => statedOn === agreement.id && maySend(agreement, 'endSupplierInterest')}
        />
      )}
      {maySend(agreement, 'stateSupplierInterest') && (
        <MenuFormWithReason
          title={t('round.interest.state')}
          note={t('round.interest.about')}
          mutation="stateSupplierInterest"
          values={{ agreementId: agreement.id }}
        />
      )}
      {agreement.nextRound.number > 1 && (await roundsTable(visit, id))}
    </>,
  );
};
