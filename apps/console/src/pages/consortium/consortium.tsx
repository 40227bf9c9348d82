import { maySend } from '../../api/mutations';
import { Card, Columns, Facts, Stack, Tabs } from '../../components';
import { isDownload, useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { loadBusinessSection } from './business';
import { callMeeting } from './call';
import { decideAsOfficer } from './decide';
import { consortiumDocument, type Consortium, type SectionProps } from './consortium.query';
import { FoundingStages } from './founding';
import { proposeConsortium } from './propose';
import { loadLaws, Statutes } from './statutes';
import { consortiumList } from './list';
import { route } from '../../page';
import type { PageContent } from '../../frame';
import { Guarantees } from './guarantees';
import { OfficerDecisions } from './officer-decisions';
import { CallOff, Registration, RegistrationForms } from './registration';
import { Shares } from './shares';
import { Header } from './header';
import { Meetings } from './meetings';
import { isOnlyProposed, overviewTab } from './overview';
import { Leave } from './own-shares';

/** `/consortia/…`: the meetings, shares, officers and money of a consortium, or the form to propose one. */
export const consortium = route({ '': consortiumList, new: proposeConsortium }, consortiumPage);

const tabs = { overview: overviewTab, activity: activityTab, shareholders: shareholdersTab, statutes: statutesTab };
const tabNames = Object.keys(tabs) as (keyof typeof tabs)[];

async function consortiumPage(visit: MemberVisit, id: string, subpage?: string): Promise<PageContent | undefined> {
  if (subpage === 'decide') return decideAsOfficer(visit, id);
  if (subpage === 'call') return callMeeting(visit, id);
  // The consortium's own address also gives the download of its shareholders.
  const defaultTab = isDownload(visit) ? 'shareholders' : 'overview';
  const tab = tabNames.find((name) => name === (subpage ?? defaultTab));
  if (!tab) return undefined;
  const { consortium: shown, proposals } = await visit.query(consortiumDocument, { id, firm: visit.firm?.id ?? null });
  if (!shown) return undefined;
  const body = (
    <>
      <Header of={shown} />
      <FoundingStages of={shown} />
      {!isOnlyProposed(shown) && <ConsortiumTabs of={shown} />}
      {/* The count of a vote is confirmed on the page of its meeting. */}
      <ProposalsToDecide all={proposalsAbout(id, proposals).filter(({ kind }) => kind !== 'VOTE_COUNT')} />
      <RejectedPapers of={shown} />
      <Leave of={shown} />
      {await tabs[tab](visit, shown)}
      <RegistrationForms of={shown} />
      <CallOff of={shown} />
    </>
  );
  return { title: shown.title, body };
}

function ConsortiumTabs({ of: { id, title } }: SectionProps) {
  const { t, linkTo } = useMemberVisit();
  const links = tabNames.map((name) => ({
    href: name === 'overview' ? linkTo('consortia', id) : linkTo('consortia', id, name),
    label: t(`consortium.tabs.${name}`),
  }));
  return <Tabs label={title} tabs={links} />;
}

async function activityTab(visit: MemberVisit, shown: Consortium) {
  return (
    <>
      {await loadBusinessSection(visit, shown.id)}
      <Meetings of={shown} />
      <OfficerDecisions of={shown} />
    </>
  );
}

function shareholdersTab(_visit: MemberVisit, shown: Consortium) {
  return (
    <Columns hasAside>
      <Stack>
        <Shares of={shown} />
        {/* Those who call meetings also record guaranteed debts. */}
        <Guarantees
          consortiumId={shown.id}
          guarantees={[...shown.guarantees, ...shown.repaidGuarantees]}
          mayRecord={maySend(shown, 'callMeeting')}
        />
      </Stack>
      <Officers of={shown} />
    </Columns>
  );
}

async function statutesTab(visit: MemberVisit, shown: Consortium) {
  return (
    <Columns hasAside>
      <Statutes of={shown} laws={await loadLaws(visit, shown)} />
      <Registration of={shown} />
    </Columns>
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
