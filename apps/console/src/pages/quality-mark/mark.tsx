import { loadAll } from '../../api/all';
import { Badge, EmptyState, LinkButton, Notice, Row, Table, type Column } from '../../components';
import type { PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { membersOnPaper } from '../../parts/pickers/members-on-paper';
import type { Named } from '../../parts/pickers/parties';
import { FormsInCell } from '../../parts/corrections/row-forms';
import { Apply, ApplyOnPaper, EditOnPaper } from './apply';
import { Audit, Audits } from './audit';
import { CallOff, Criteria, EditLicence, mayEditLicence, MoveLicenceEnd, WithdrawOnPaper } from './mending';
import { markDocument, type Holder, type Mark } from './query';
import { mayWithdrawLicence, WithdrawLicence } from './withdraw-licence';
import { withHeader } from '../../parts/page-content';
import { nameColumn } from '../../parts/members/member-column';

/** A quality mark: who has it and until when, with the forms to apply for it, to check products, and to give it up. */
export async function mark(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo, firm } = visit;
  const ask = (after: string | null) => visit.query(markDocument, { id, firm: firm?.id ?? null, after });
  const { qualityMark, proposals, waiting } = await ask(null);
  if (!qualityMark) return undefined;
  const holders = await loadAll(async (after) => (after ? (await ask(after)).qualityMark : qualityMark)?.holders);
  const found = { ...qualityMark, holders };
  const { requirements, evidence } = found.criteria.at(-1)!;
  // Coordinators can apply for any member that signed a paper.
  const members = found.calledOffAt ? [] : await membersOnPaper(visit);
  const actions = evidence.path && (
    <LinkButton href={evidence.path} icon="paper">
      {t('qualityMark.create.paper')}
    </LinkButton>
  );
  return withHeader(
    { back: [linkTo('marks'), t('qualityMark.listTitle')], title: found.title, note: requirements, actions },
    <>
      {found.calledOffAt && <Notice title={t('qualityMark.calledOff')} />}
      <ProposalsToDecide all={proposalsAbout(id, proposals)} />
      <Audit mark={found} />
      <Apply mark={found} />
      <ApplyOnPaper mark={found} members={members} />
      <Holders mark={found} members={members} />
      <Audits mark={found} />
      <Criteria mark={found} waiting={waiting ?? []} />
      <CallOff mark={found} />
    </>,
  );
}

/** The last day of the latest licence, which ends at the first moment after it. */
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

/** An application that was withdrawn or has failed leaves nothing to show. Nor does a licence that was given by mistake. */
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

/** Members that have the mark, had it or applied for it. A licence has a code, which leads to its public page. */
function Holders({ mark, members }: { readonly mark: Mark; readonly members: readonly Named[] }) {
  const { title } = mark;
  const holders = mark.holders.filter(isListed);
  const visit = useMemberVisit();
  const { t } = visit;
  const isOnPaper = ({ application, enterprise }: Holder) =>
    application !== null && members.some(({ id }) => id === enterprise?.id);
  const hasForms = (holder: Holder) =>
    isOnPaper(holder) || mayEditLicence(visit, mark, holder) || mayWithdrawLicence(visit, mark, holder);
  return (
    <Table<Holder>
      name={title}
      title={t('qualityMark.holders')}
      rows={holders}
      hasSearch={holders.length > 10}
      download="holders"
      empty={<EmptyState icon="people" title={t('qualityMark.noHolders')} />}
      columns={{
        ...holderColumns(visit),
        mend: holders.some(hasForms) && {
          label: t('equipment.booking.actions'),
          cell: (holder) => (
            <FormsInCell>
              <EditLicence mark={mark} holder={holder} />
              <MoveLicenceEnd mark={mark} holder={holder} />
              <WithdrawLicence mark={mark} holder={holder} />
              {holder.application && holder.enterprise && isOnPaper(holder) && (
                <>
                  <EditOnPaper mark={mark} enterpriseId={holder.enterprise.id} products={holder.application.products} />
                  <WithdrawOnPaper mark={mark} enterpriseId={holder.enterprise.id} />
                </>
              )}
            </FormsInCell>
          ),
          place: 'end',
        },
      }}
    />
  );
}
