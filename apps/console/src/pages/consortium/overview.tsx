// The first tab of a consortium: the viewer's next step, its latest business and meetings, and its money.
import { maySend } from '../../api/mutations';
import { Card, Columns, Stack, Stat, Stats } from '../../components';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { ChangedBills, loadBillChanges } from '../../parts/money/bill-changes';
import { ownCapital } from '../../parts/money/own-capital';
import { Contribution } from '../../parts/funding/contribution';
import { Raised } from '../../parts/funding/raised';
import { isOpen } from '../../parts/funding/steps';
import { useBooksTitle, Books } from './books';
import { loadBusinessSection } from './business';
import { type Consortium, type SectionProps } from './consortium.query';
import { FoundingSteps, isSigning, loadPaperSigners } from './founding';
import { loadLaws, Statutes } from './statutes';
import { Contributors } from '../../parts/funding/contributors';
import { loadAdvancers } from '../../parts/funding/mending';
import { Registration } from './registration';
import { Results } from './results';
import { ShareTransfers } from './shares';
import { Excesses, Spending } from './spending';
import { mayDecide } from './header';
import { Meetings } from './meetings';
import { findOwnShares } from './own-shares';
import { offerToDecline } from '../../parts/funding/decline';
import { loadDismissButton } from '../../parts/tasks/dismissal';

/** The tab "Activity" has the earlier joint actions and meetings. */
const mostRows = 3;

/** Until it is founded, a consortium has only its statutes and signatures. These share one page without tabs. */
export const isOnlyProposed = ({ phase, capTable, meetings }: Consortium): boolean =>
  ['PROPOSED', 'SIGNING', 'ABANDONED'].includes(phase) && capTable.length === 0 && meetings.nodes.length === 0;

export async function overviewTab(visit: MemberVisit, consortium: Consortium) {
  // A call for capital fills the first column.
  const isRaisingMoney = isOpen(consortium);
  const activity = (
    <>
      {' '}
      {await loadBusinessSection(visit, consortium.id, mostRows)}
      {consortium.meetings.nodes.length > 0 && <Meetings of={consortium} mostRows={mostRows} />}
    </>
  );
  return (
    <>
      <Figures of={consortium} />
      <Columns>
        <Stack>
          {await loadSteps(visit, consortium)}
          {consortium.spending && <Excesses of={consortium.spending} />}
          {!isRaisingMoney && activity}
        </Stack>
        <Stack>
          {!consortium.registrationNumber && <Registration of={consortium} />}
          {isOnlyProposed(consortium) && <Statutes of={consortium} laws={await loadLaws(visit, consortium)} />}
          <Finances of={consortium} />
          {isRaisingMoney && activity}
        </Stack>
      </Columns>
    </>
  );
}

/** What there is to sign, to pay or to agree to. */
async function loadSteps(visit: MemberVisit, consortium: Consortium) {
  const { firm } = visit;
  const isRaisingMoney = isOpen(consortium);
  const hasSigned = consortium.signatures.some(
    ({ enterprise, isOutdated }) => enterprise?.id === firm?.id && !isOutdated,
  );
  const isInvited = firm && isSigning(consortium.phase) && !hasSigned && maySend(consortium, 'signStatutes');
  const hasGrants = consortium.fundings.some(({ grants }) => grants.length > 0);
  return (
    <>
      <FoundingSteps
        of={consortium}
        members={await loadPaperSigners(visit, consortium)}
        holdsShares={findOwnShares(visit, consortium) !== undefined}
      />
      {isInvited && (await loadDismissButton(visit, firm, consortium.id, 'invitation'))}
      {firm && isRaisingMoney && <Contribution firm={firm} action={consortium} />}
      {isRaisingMoney && (await offerToDecline(visit, firm, consortium))}
      {isRaisingMoney && <Raised action={consortium} />}
      {hasGrants && <Contributors action={consortium} options={await loadAdvancers(visit)} />}
      {firm && (await ownCapital(visit, firm, consortium))}
      <ChangedBills of={await loadBillChanges(visit, consortium.id, firm?.id)} />
      <ShareTransfers of={consortium} />
    </>
  );
}

function Finances({ of: consortium }: SectionProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { id, years, spending, books } = consortium;
  const decideLink = mayDecide(visit, consortium) && (
    <a href={linkTo('consortia', id, 'decide')}>{t('consortium.decide.title')}</a>
  );
  return (
    <>
      <Results of={years ?? []} />
      {spending && <Spending of={spending} action={decideLink} />}
      {books && (
        <Card title={useBooksTitle(books)}>
          <Books of={books} />
        </Card>
      )}
    </>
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
          unit={t('consortium.shares.ofTotal', { held: sharesOfFirm, all: format.number(shares) })}
        />
      ) : (
        <Stat label={t('common.shares')} value={shares} />
      )}
      <Stat label={t('consortium.shares.title')} value={capTable.length} />
      {accounts && <Stat label={t('consortium.shares.value')} value={accounts.perShare} />}
    </Stats>
  );
}
