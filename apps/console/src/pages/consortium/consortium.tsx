import { maySend } from '../../api/mutations';
import {
  Badge,
  Card,
  Columns,
  EmptyState,
  Facts,
  FoldedForm,
  Form,
  LinkButton,
  PageHeader,
  Stack,
  Stat,
  Stats,
  Task,
  TaskCard,
} from '../../components';
import { isViewer, keepsBooks, useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { ChangedBills, loadBillChanges } from '../../parts/money/bill-changes';
import { ownCapital } from '../../parts/money/own-capital';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { Contribution } from '../../parts/funding/contribution';
import { Raised } from '../../parts/funding/raised';
import { isOpen } from '../../parts/funding/steps';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { Books } from './books';
import { businessOf } from './business';
import { callMeeting, decideAsOfficer } from './call';
import { consortiumDocument, type Consortium } from './consortium.query';
import { FoundingStages, FoundingSteps, signersFor } from './founding';
import { proposeConsortium } from './propose';
import { loadLaws, Statutes } from './statutes';
import { consortiumList } from './list';
import { route } from '../../page';
import type { PageContent } from '../../frame';
import { Contributors } from '../../parts/funding/contributors';
import { loadAdvancers } from '../../parts/funding/mending';
import { Guarantees } from './guarantees';
import { OfficerDecisions } from './officer-decisions';
import { CallOff, Registration } from './registration';
import { Results } from './results';
import { Shares, ShareTransfers } from './shares';
import { Excesses, Spending } from './spending';

/** `/consortia/…`: the meetings, shares, officers and money of a consortium, or the form to propose one. */
export const consortium = route({ '': consortiumList, new: proposeConsortium }, oneConsortium);

async function oneConsortium(visit: MemberVisit, id: string, part?: string): Promise<PageContent | undefined> {
  const { t, firm } = visit;
  if (part === 'decide') return decideAsOfficer(visit, id);
  if (part !== undefined) return part === 'call' ? callMeeting(visit, id) : undefined;
  const { consortium: found, proposals } = await visit.query(consortiumDocument, { id, firm: firm?.id ?? null });
  if (!found) return undefined;
  const body = (
    <>
      <Header of={found} />
      <FoundingStages of={found} />
      <Figures of={found} />
      {/* The count of a vote is confirmed on the page of its meeting. */}
      <ProposalsToDecide all={proposalsAbout(id, proposals).filter(({ kind }) => kind !== 'VOTE_COUNT')} />
      <RejectedPapers of={found} />
      <Columns>
        <Stack>
          <FoundingSteps
            of={found}
            members={await signersFor(visit, found)}
            holdsShares={ownShares(visit, found) !== undefined}
          />
          {firm && isOpen(found) && <Contribution firm={firm} action={found} />}
          {isOpen(found) && <Raised action={found} />}
          {found.fundings.some(({ grants }) => grants.length > 0) && (
            <Contributors action={found} options={await loadAdvancers(visit)} />
          )}
          {firm && (await ownCapital(visit, firm, found))}
          <ChangedBills of={await loadBillChanges(visit, found.id, firm?.id)} />
          <ShareTransfers of={found} />
          <Results of={found.years ?? []} />
          {found.spending && <Excesses of={found.spending} />}
          {await businessOf(visit, id)}
          <Meetings of={found} />
          <Officers of={found} />
          <OfficerDecisions of={found} />
          <Shares of={found} />
          {/* Those who call meetings also record guaranteed debts. */}
          <Guarantees
            consortiumId={id}
            guarantees={[...found.guarantees, ...found.repaidGuarantees]}
            mayRecord={maySend(found, 'callMeeting')}
          />
        </Stack>
        <Stack>
          {found.spending && <Spending of={found.spending} />}
          {found.books && (
            <Card title={t('consortium.books.title')}>
              <Books of={found.books} />
            </Card>
          )}
          <Statutes of={found} laws={await loadLaws(visit, found)} />
          <Registration of={found} />
          <CallOff of={found} />
          <Leave of={found} />
        </Stack>
      </Columns>
    </>
  );
  return { title: found.title, body };
}

interface Parts {
  readonly of: Consortium;
}

const ownShares = ({ firm }: MemberVisit, of: Consortium) =>
  firm && of.capTable.find(({ enterprise }) => enterprise?.id === firm.id)?.shares;

function Header({ of }: Parts) {
  const visit = useMemberVisit();
  const { t, linkTo, who } = visit;
  const { id, title, phase, officers, rules } = of;
  const office = officers.find(({ person }) => isViewer(who, person))?.office;
  const seesBooks = of.shares > 0 && (office ? office !== 'BOARD' : keepsBooks(visit));
  const hasLimit = rules.some(({ rule, value }) => rule === 'OFFICERS_UP_TO' && Number(value) > 0);
  const mayDecide = office && (hasLimit || Boolean(of.spending?.budget));
  return (
    <PageHeader
      back={[linkTo('consortia'), t('navigation.to.consortia')]}
      title={title}
      badge={<Badge tone={phase === 'ACTIVE' ? 'good' : undefined}>{t(`consortium.phases.${phase}`)}</Badge>}
      actions={
        <>
          {seesBooks && <LinkButton href={linkTo('money', id)}>{t('money.title')}</LinkButton>}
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

function Figures({ of }: Parts) {
  const visit = useMemberVisit();
  const { t, format, firm } = visit;
  const { capTable, shares, accounts } = of;
  const own = ownShares(visit, of);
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
        <Stat label={t('common.shares')} value={shares} />
      )}
      <Stat label={t('consortium.shares.title')} value={capTable.length} />
      {accounts && <Stat label={t('consortium.shares.value')} value={accounts.perShare} />}
    </Stats>
  );
}

function Meetings({ of }: Parts) {
  const { t, format, linkTo } = useMemberVisit();
  return (
    <TaskCard
      title={t('meeting.title')}
      empty={maySend(of, 'callMeeting') && <EmptyState icon="people" title={t('meeting.none')} />}
    >
      {of.meetings.nodes.map(({ id, title, startsAt, isCancelled, items }) => (
        <Task title={title} href={linkTo('meetings', id)} note={format.dayAndTime(startsAt)}>
          {isCancelled && <Badge>{t('meeting.cancelled')}</Badge>}
          {items.some(({ reportId }) => reportId) && <Badge tone="wait">{t('meeting.countToConfirm')}</Badge>}
        </Task>
      ))}
    </TaskCard>
  );
}

function Officers({ of: { officers } }: Parts) {
  const { t, format } = useVisit();
  return officers.length === 0 ? null : (
    <Card title={t('consortium.officers')}>
      <Facts of={officers.map(({ office, person }) => [format.name(person), t(`consortium.offices.${office}`)])} />
    </Card>
  );
}

function Leave({ of }: Parts) {
  const visit = useMemberVisit();
  const { t, firm } = visit;
  if (!firm || !ownShares(visit, of)) return null;
  const values = { consortiumId: of.id, enterpriseId: firm.id };
  if (
    of.viewerActions.some(
      ({ command, refusal }) => command === 'leaveConsortium' && refusal?.code === 'LEAVING_ALREADY',
    )
  )
    return (
      <Card title={t('consortium.leave.title')} note={t('consortium.leave.given', { firm: firm.name })}>
        <Form
          mutation="leaveConsortium"
          values={{ ...values, stays: 'true' }}
          submit={t('consortium.leave.withdraw')}
          done={t('consortium.leave.withdrawn')}
          look="plain"
        />
      </Card>
    );
  if (!maySend(of, 'leaveConsortium')) return null;
  return (
    <FoldedForm
      title={t('consortium.leave.title')}
      mutation="leaveConsortium"
      values={values}
      submit={t('consortium.leave.submit', { firm: firm.name })}
      look="danger"
    >
      <p>{t('consortium.leave.help')}</p>
    </FoldedForm>
  );
}
