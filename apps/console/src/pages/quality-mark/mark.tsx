import { orThrow } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import { Badge, EmptyState, LinkButton, Notice, Row, Table, type Column } from '../../components';
import type { PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { membersOnPaper } from '../../parts/pickers/members-on-paper';
import type { Named } from '../../parts/pickers/parties';
import { Apply, ApplyOnPaper, EditOnPaper } from './apply';
import { Audit, Audits } from './audit';
import { CallOff, Criteria, EditLicence, mayEditLicence, MoveLicenceEnd, WithdrawOnPaper } from './mending';
import { markDocument, type Holder, type Mark } from './query';
import { mayWithdrawLicence, WithdrawLicence } from './withdraw-licence';
import { withHeader } from '../../parts/page-content';
import { nameColumn } from '../../parts/members/member-column';

/**
 * Shows the page of a quality mark. It lists who holds the mark and until when, and has the forms to apply for the
 * mark, to audit products, and to give the mark up.
 */
export async function mark(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo, firm } = visit;
  const queryMarkPage = (after: string | null) => visit.query(markDocument, { id, firm: firm?.id ?? null, after });
  const firstPageCursor = null;
  const { qualityMark, proposals, waiting } = await queryMarkPage(firstPageCursor);
  if (!qualityMark) return undefined;
  // The mark came with the first page of its holders, so only the later pages are loaded here.
  const holders = await loadAll(async (after) => {
    if (!after) return qualityMark.holders;
    const laterPage = await queryMarkPage(after);
    return laterPage.qualityMark?.holders;
  });
  const loadedMark = { ...qualityMark, holders };
  const { requirements, years, evidence } = orThrow(loadedMark.criteria.at(-1), 'the latest criteria of the mark');
  // Coordinators can apply for any member that signed a paper.
  const members = loadedMark.calledOffAt ? [] : await membersOnPaper(visit);
  const ownProposals = proposalsAbout(id, proposals);
  const note = (
    <>
      {requirements} <small>{t('qualityMark.criteria.lasts', { years })}</small>
    </>
  );
  const actions = evidence.path && (
    <LinkButton href={evidence.path} icon="paper">
      {t('qualityMark.create.paper')}
    </LinkButton>
  );
  return withHeader(
    { back: [linkTo('marks'), t('qualityMark.listTitle')], title: loadedMark.title, note, actions },
    <>
      {loadedMark.calledOffAt && <Notice title={t('qualityMark.calledOff')} />}
      <ProposalsToDecide all={ownProposals} />
      <Audit mark={loadedMark} approvesFirst={ownProposals.length > 0} />
      <Apply mark={loadedMark} />
      <Holders mark={loadedMark} members={members} />
      <Audits mark={loadedMark} />
      <Criteria mark={loadedMark} waiting={waiting ?? []} />
      <CallOff mark={loadedMark} />
    </>,
  );
}

/** The last day of the latest licence. A licence's `endsAt` is the first moment after that day. */
function getLastDay({ licences, standing }: ListedHolder) {
  const end = standing === 'WITHDRAWN' ? undefined : licences.at(-1)?.endsAt;
  return end && { at: lastMomentBefore(end) };
}

const tones = {
  VALID: 'good',
  SUSPENDED: 'bad',
  REVOKED: 'bad',
  EXPIRED: undefined,
  GIVEN_UP: undefined,
  WITHDRAWN: undefined,
} as const;

interface ListedHolder extends Pick<Holder, 'code' | 'standing'> {
  readonly enterprise: { readonly name: string | null } | null;
  readonly application: { readonly products: readonly string[] } | null;
  readonly licences: readonly { readonly products: readonly string[]; readonly endsAt: string }[];
}

/**
 * Whether a member belongs in the list of holders. It does if it has an open application, or has or had a licence. A
 * licence with the standing `WITHDRAWN` was given by mistake, and does not count.
 */
export const isListed = ({ application, standing }: ListedHolder): boolean =>
  application !== null || (standing !== null && standing !== 'WITHDRAWN');

export function holderColumns(visit: Visit): Record<string, Column<ListedHolder>> {
  const { t } = visit;
  return {
    member: {
      ...nameColumn(visit),
      href: ({ code }) => code && `/marks/${code}`,
    },
    products: {
      label: t('qualityMark.products'),
      value: ({ licences, application }) => (application ?? licences.at(-1))?.products.join(', '),
      place: 'full',
    },
    status: {
      label: t('funding.status'),
      value: ({ standing, application }) =>
        joinWithCommas(standing && t(`qualityMark.standings.${standing}`), application && t('qualityMark.appliedFor')),
      cell: ({ standing, application }) => (
        <Row>
          {standing && <Badge tone={tones[standing]}>{t(`qualityMark.standings.${standing}`)}</Badge>}
          {application && <Badge tone="wait">{t('qualityMark.appliedFor')}</Badge>}
        </Row>
      ),
    },
    until: { label: t('common.validUntil'), value: getLastDay },
  };
}

/**
 * Lists the members that have the mark, had it or applied for it. The viewer can enter signed papers for the `members`.
 * A licence has a code, which leads to its public page.
 */
function Holders({ mark, members }: { readonly mark: Mark; readonly members: readonly Named[] }) {
  const { title } = mark;
  const holders = mark.holders.filter(isListed);
  const visit = useMemberVisit();
  const { t } = visit;
  const mayEditApplication = ({ application, enterprise }: Holder) =>
    application !== null && members.some(({ id }) => id === enterprise?.id);
  const hasForms = (holder: Holder) =>
    mayEditApplication(holder) || mayEditLicence(visit, mark, holder) || mayWithdrawLicence(visit, mark, holder);
  return (
    <Table<Holder>
      name={title}
      title={t('qualityMark.holders')}
      action={<ApplyOnPaper mark={mark} members={members} />}
      rows={holders}
      hasSearch={holders.length > 10}
      download="holders"
      empty={<EmptyState icon="people" title={t('qualityMark.noHolders')} />}
      columns={holderColumns(visit)}
      menu={
        holders.some(hasForms) &&
        ((holder) => (
          <>
            <EditLicence mark={mark} holder={holder} />
            <MoveLicenceEnd mark={mark} holder={holder} />
            <WithdrawLicence mark={mark} holder={holder} />
            {holder.application && holder.enterprise && mayEditApplication(holder) && (
              <>
                <EditOnPaper mark={mark} enterpriseId={holder.enterprise.id} products={holder.application.products} />
                <WithdrawOnPaper mark={mark} enterpriseId={holder.enterprise.id} />
              </>
            )}
          </>
        ))
      }
    />
  );
}
