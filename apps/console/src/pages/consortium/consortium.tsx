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
import { loadBusinessSection } from './business';
import { callMeeting, decideAsOfficer } from './call';
import { consortiumDocument, type Consortium } from './consortium.query';
import { FoundingStages, FoundingSteps, loadPaperSigners } from './founding';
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
export const consortium = route({ '': consortiumList, new: proposeConsortium }, consortiumPage);

async function consortiumPage(visit: MemberVisit, id: string, subpage?: string): Promise<PageContent | undefined> {
  const { t, firm } = visit;
  if (subpage === 'decide') return decideAsOfficer(visit, id);
  if (subpage === 'call') return callMeeting(visit, id);
  if (subpage !== undefined) return undefined;
  const { consortium: shownConsortium, proposals } = await visit.query(consortiumDocument, {
    id,
    firm: firm?.id ?? null,
  });
  if (!shownConsortium) return undefined;
  const isRaisingMoney = isOpen(shownConsortium);
  const hasGrants = shownConsortium.fundings.some(({ grants }) => grants.length > 0);
  const body = (
    <>
      <Header of={shownConsortium} />
      <FoundingStages of={shownConsortium} />
      <Figures of={shownConsortium} />
      {/* The count of a vote is confirmed on the page of its meeting. */}
      <ProposalsToDecide all={proposalsAbout(id, proposals).filter(({ kind }) => kind !== 'VOTE_COUNT')} />
      <RejectedPapers of={shownConsortium} />
      <Columns>
        <Stack>
          <FoundingSteps
            of={shownConsortium}
            members={await loadPaperSigners(visit, shownConsortium)}
            holdsShares={findOwnShares(visit, shownConsortium) !== undefined}
          />
          {firm && isRaisingMoney && <Contribution firm={firm} action={shownConsortium} />}
          {isRaisingMoney && <Raised action={shownConsortium} />}
          {hasGrants && <Contributors action={shownConsortium} options={await loadAdvancers(visit)} />}
          {firm && (await ownCapital(visit, firm, shownConsortium))}
          <ChangedBills of={await loadBillChanges(visit, shownConsortium.id, firm?.id)} />
          <ShareTransfers of={shownConsortium} />
          <Results of={shownConsortium.years ?? []} />
          {shownConsortium.spending && <Excesses of={shownConsortium.spending} />}
          {await loadBusinessSection(visit, id)}
          <Meetings of={shownConsortium} />
          <Officers of={shownConsortium} />
          <OfficerDecisions of={shownConsortium} />
          <Shares of={shownConsortium} />
          {/* Those who call meetings also record guaranteed debts. */}
          <Guarantees
            consortiumId={id}
            guarantees={[...shownConsortium.guarantees, ...shownConsortium.repaidGuarantees]}
            mayRecord={maySend(shownConsortium, 'callMeeting')}
          />
        </Stack>
        <Stack>
          {shownConsortium.spending && <Spending of={shownConsortium.spending} />}
          {shownConsortium.books && (
            <Card title={t('consortium.books.title')}>
              <Books of={shownConsortium.books} />
            </Card>
          )}
          <Statutes of={shownConsortium} laws={await loadLaws(visit, shownConsortium)} />
          <Registration of={shownConsortium} />
          <CallOff of={shownConsortium} />
          <Leave of={shownConsortium} />
        </Stack>
      </Columns>
    </>
  );
  return { title: shownConsortium.title, body };
}

interface SectionProps {
  readonly of: Consortium;
}

/** How many shares the viewer's firm holds. It is undefined if the firm is no shareholder. */
const findOwnShares = ({ firm }: MemberVisit, of: Consortium) =>
  firm && of.capTable.find(({ enterprise }) => enterprise?.id === firm.id)?.shares;

function Header({ of }: SectionProps) {
  const visit = useMemberVisit();
  const { t, linkTo, who } = visit;
  const { id, title, phase, officers, rules } = of;
  const viewersOffice = officers.find(({ person }) => isViewer(who, person))?.office;
  // The link to the books is for officers, except ordinary members of the board. A viewer without an office gets it if
  // they keep the association's books.
  const mayReadBooks = viewersOffice ? viewersOffice !== 'BOARD' : keepsBooks(visit);
  const seesBooks = of.shares > 0 && mayReadBooks;
  // Officers can decide without a meeting if the statutes give them a spending limit, or if there is a budget.
  const hasLimit = rules.some(({ rule, value }) => rule === 'OFFICERS_UP_TO' && Number(value) > 0);
  const mayDecide = viewersOffice && (hasLimit || Boolean(of.spending?.budget));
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

function Figures({ of }: SectionProps) {
  const visit = useMemberVisit();
  const { t, format, firm } = visit;
  const { capTable, shares, accounts } = of;
  const sharesOfFirm = findOwnShares(visit, of);
  if (capTable.length === 0) return null;
  return (
    <Stats>
      {sharesOfFirm && firm ? (
        <Stat
          label={t('consortium.shares.heldBy', { firm: firm.name })}
          value={sharesOfFirm}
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

function Meetings({ of }: SectionProps) {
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

function Officers({ of: { officers } }: SectionProps) {
  const { t, format } = useVisit();
  return officers.length === 0 ? null : (
    <Card title={t('consortium.officers')}>
      <Facts of={officers.map(({ office, person }) => [format.name(person), t(`consortium.offices.${office}`)])} />
    </Card>
  );
}

/** The form with which a shareholder gives notice that it leaves the consortium, or withdraws that notice. */
function Leave({ of }: SectionProps) {
  const visit = useMemberVisit();
  const { t, firm } = visit;
  if (!firm || !findOwnShares(visit, of)) return null;
  const values = { consortiumId: of.id, enterpriseId: firm.id };
  const hasGivenNotice = of.viewerActions.some(
    ({ command, refusal }) => command === 'leaveConsortium' && refusal?.code === 'LEAVING_ALREADY',
  );
  if (hasGivenNotice)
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
