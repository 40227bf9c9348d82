import { maySend } from '../../api/mutations';
import { unlessWithheld } from '../../api/withheld';
import {
  Badge,
  Card,
  Columns,
  EmptyState,
  Facts,
  FoldedForm,
  LinkButton,
  MoreActions,
  PageHeader,
  Stack,
  Stat,
  Stats,
  Table,
  Task,
  Tasks,
} from '../../components';
import type { Page } from '../../page';
import type { MemberVisit } from '../../visit';
import { Balance } from '../../parts/money/balance';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { Contribution } from '../../parts/funding/contribution';
import { Raised } from '../../parts/funding/raised';
import { isOpen } from '../../parts/funding/steps';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { callMeeting, decideAsOfficer } from './call';
import { consortiumDocument, type Consortium } from './consortium.query';
import { FoundingStages, FoundingSteps, signersFor } from './founding';
import { proposeConsortium } from './propose';
import { Statutes } from './statutes';
import { consortiumList } from './list';

/** `/consortia/…`: the meetings, shares, officers and money of a consortium, or the form to propose one. */
export const consortium: Page = async (visit, id, part) => {
  const { firm, who } = visit;
  if (id === undefined) return consortiumList(visit);
  if (id === 'new') return who.me?.roles.includes('COORDINATOR') ? proposeConsortium(visit) : undefined;
  if (part === 'decide') return decideAsOfficer(visit, id);
  if (part !== undefined) return part === 'call' ? callMeeting(visit, id) : undefined;
  const data = await visit.query(consortiumDocument, { id, firm: firm?.id ?? null });
  const { consortium: found, proposals } = data;
  const balanceSheet = unlessWithheld(() => data.balanceSheet);
  if (!found) return undefined;
  const parts = { visit, of: found };
  const body = (
    <>
      <Header {...parts} seesBooks={Boolean(balanceSheet)} />
      <FoundingStages of={found} />
      <Figures {...parts} />
      {/* The count of a vote is confirmed on the page of its meeting. */}
      <ProposalsToDecide
        visit={visit}
        all={proposalsAbout(id, proposals).filter(({ kind }) => kind !== 'VOTE_COUNT')}
      />
      <RejectedPapers visit={visit} of={found} />
      <Columns>
        <Stack>
          <FoundingSteps
            of={found}
            members={await signersFor(visit, found)}
            holdsShares={ownShares(parts) !== undefined}
          />
          {firm && isOpen(found) && <Contribution firm={firm} action={found} />}
          {isOpen(found) && <Raised funding={found.fundings.at(-1)!} />}
          <Meetings {...parts} />
          <Officers {...parts} />
          <Shares {...parts} />
        </Stack>
        <Stack>
          {balanceSheet && found.capTable.length > 0 && <Balance of={balanceSheet} />}
          <Statutes of={found} />
          <Leave {...parts} />
        </Stack>
      </Columns>
    </>
  );
  return { title: found.title, body };
};

interface Parts {
  readonly visit: MemberVisit;
  readonly of: Consortium;
}

const ownShares = ({ visit: { firm }, of }: Parts) =>
  firm && of.capTable.find(({ enterprise }) => enterprise?.id === firm.id)?.shares;

function Header({ visit: { t, linkTo, who }, of, seesBooks }: Parts & { readonly seesBooks: boolean }) {
  const { id, title, phase, officers, rules } = of;
  const isOfficer = officers.some(({ person }) => person?.id === who.me?.person?.id);
  const mayDecide = isOfficer && rules.some(({ rule, value }) => rule === 'OFFICERS_UP_TO' && Number(value) > 0);
  return (
    <PageHeader
      back={[linkTo('consortia'), t('navigation.to.consortia')]}
      title={title}
      badge={<Badge tone={phase === 'ACTIVE' ? 'good' : undefined}>{t(`consortium.phases.${phase}`)}</Badge>}
      actions={
        <>
          <MoreActions of={of} />
          {seesBooks && <LinkButton href={linkTo('consortia', id, 'money')}>{t('consortium.money')}</LinkButton>}
          {mayDecide && (
            <LinkButton href={linkTo('consortia', id, 'decide')}>{t('consortium.decide.title')}</LinkButton>
          )}
          {maySend(of, 'callMeeting') && (
            <LinkButton href={linkTo('consortia', id, 'call')} look="primary">
              {t('meeting.call.title')}
            </LinkButton>
          )}
        </>
      }
    />
  );
}

function Figures(parts: Parts) {
  const {
    visit: { t, format, firm },
    of: { capTable, shares, accounts },
  } = parts;
  const own = ownShares(parts);
  if (capTable.length === 0) return null;
  return (
    <Stats>
      {own && firm ? (
        <Stat
          label={t('consortium.shares.heldBy', { firm: firm.name })}
          value={own}
          unit={t('consortium.shares.ofTotal', { all: format.number(shares) })}
        />
      ) : (
        <Stat label={t('consortium.sign.shares')} value={shares} />
      )}
      <Stat label={t('consortium.shares.title')} value={capTable.length} />
      {accounts && <Stat label={t('consortium.shares.value')} value={accounts.perShare} />}
    </Stats>
  );
}

function Meetings({ visit: { t, format, linkTo }, of }: Parts) {
  const meetings = of.meetings.nodes;
  if (meetings.length === 0 && !maySend(of, 'callMeeting')) return null;
  return (
    <Card title={t('meeting.title')} isFlush>
      {meetings.length === 0 && <EmptyState icon="people" title={t('meeting.none')} />}
      <Tasks>
        {meetings.map(({ id, title, startsAt, isCancelled, items }) => (
          <Task title={title} href={linkTo('meetings', id)} note={format.day(startsAt)}>
            {isCancelled && <Badge>{t('meeting.cancelled')}</Badge>}
            {items.some(({ reportId }) => reportId) && <Badge tone="wait">{t('meeting.countToConfirm')}</Badge>}
          </Task>
        ))}
      </Tasks>
    </Card>
  );
}

const Officers = ({ visit: { t }, of: { officers } }: Parts) =>
  officers.length === 0 ? null : (
    <Card title={t('consortium.officers')}>
      <Facts
        of={officers.map(({ office, person }) => [
          person?.name ?? t('common.erasedName'),
          t(`consortium.offices.${office}`),
        ])}
      />
    </Card>
  );

const Shares = ({ visit: { t }, of: { capTable } }: Parts) =>
  capTable.length === 0 ? null : (
    <Table
      name={t('consortium.shares.title')}
      title={t('consortium.shares.title')}
      rows={capTable}
      pageSize={10}
      hasSearch={capTable.length > 10}
      hasDownload={capTable.length > 10}
      columns={{
        member: { label: t('funding.member'), value: (one) => one.enterprise?.name ?? t('common.erasedName') },
        shares: { label: t('consortium.sign.shares'), value: (one) => one.shares, total: true, place: 'key' },
      }}
    />
  );

function Leave(parts: Parts) {
  const {
    visit: { t, firm },
    of,
  } = parts;
  if (!firm || !ownShares(parts) || !maySend(of, 'leaveConsortium')) return null;
  return (
    <FoldedForm
      title={t('consortium.leave.title')}
      mutation="leaveConsortium"
      values={{ consortiumId: of.id, enterpriseId: firm.id }}
      submit={t('consortium.leave.submit', { firm: firm.name })}
      look="danger"
    >
      <p>{t('consortium.leave.help')}</p>
    </FoldedForm>
  );
}
