import { clamp } from 'es-toolkit';
import type { PageContent } from '../../frame';
import { firmShown, isStaff, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { PaymentStep } from '../../parts/tasks/due';
import { assetDocument, type Asset } from './asset.query';
import { bookingsTab } from './bookings-tab';
import { financesTab } from './finances';
import { Header, isBeingSetUp, isCalledOff, SettingsHeader } from './header';
import { runsPage } from './runs';
import { fundingAndOwnership } from './ownership';
import { setUpTab } from './set-up';
import { settingsPage } from './settings';
import { usesTab } from './uses';
import { upkeepTab } from './upkeep';
import { AssetContext } from './asset-visit';
import { readWholeNumber } from '../../address/parameters';

/** `runs` and `funding` show one section of the tabs for uses and finances. The page's menu leads to `settings`. */
const tabs = {
  uses: usesTab,
  finances: financesTab,
  upkeep: upkeepTab,
  runs: runsPage,
  funding: fundingAndOwnership,
  settings: settingsPage,
};

type TabName = keyof typeof tabs;

const isTabName = (name: string): name is TabName => Object.hasOwn(tabs, name);

/** The calendar can be moved ahead by at most this many weeks. */
const mostWeeksAhead = 12;

function chooseTab(sharedAsset: Asset, tab: TabName | undefined) {
  if (tab) return tabs[tab];
  return isBeingSetUp(sharedAsset) || isCalledOff(sharedAsset) ? setUpTab : bookingsTab;
}

/**
 * Shows the page `/equipment/<id>/<tab>` of a shared asset. Without a tab, the page shows the asset's free times and
 * bookings. For an asset that is not in use yet, it shows the steps that set the asset up.
 */
export async function asset(memberVisit: MemberVisit, id: string, tab?: string): Promise<PageContent | undefined> {
  if (tab !== undefined && !isTabName(tab)) return undefined;
  const firm = firmShown(memberVisit);
  // The parameter `later` says how many weeks after now the shown week begins.
  const weeksAhead = clamp(readWholeNumber(memberVisit, 'later') ?? 0, 0, mostWeeksAhead);
  const weeksFromNow = (count: number): string => memberVisit.format.daysAfter(memberVisit.format.now, 7 * count);
  const shownWeekStart = weeksFromNow(weeksAhead);
  const data = await memberVisit.query(assetDocument, {
    id,
    day: memberVisit.format.field(shownWeekStart),
    dayAfterWeek: memberVisit.format.field(weeksFromNow(weeksAhead + 1)),
    dayInThirdWeek: memberVisit.format.field(weeksFromNow(weeksAhead + 2)),
    weekAgo: weeksFromNow(-1),
    // The query requires `firm` but uses it only if `isMember` is true. So "-" is a placeholder.
    firm: firm?.id ?? '-',
    actor: firm?.id ?? null,
    isMember: firm !== undefined,
  });
  const { sharedAsset } = data;
  if (!sharedAsset) return undefined;
  // From here on, all times are in the time zone of the asset.
  const format = memberVisit.format.inZone(sharedAsset.timeZone);
  const visit = { ...memberVisit, format, firm };
  const showTab = chooseTab(sharedAsset, tab);
  const body = (
    <AssetContext.Provider value={{ format, firm }}>
      {tab === 'settings' ? <SettingsHeader asset={sharedAsset} /> : <Header asset={sharedAsset} page={tab} />}
      <ProposalsToDecide all={proposalsAbout(id, data.proposals)} />
      {!firm && showTab !== setUpTab && <PaymentStep of={sharedAsset} isRoutine={tab !== 'finances'} />}
      {await showTab(visit, sharedAsset, { data, from: shownWeekStart, later: weeksAhead })}
    </AssetContext.Provider>
  );
  return { title: sharedAsset.title, body, isNarrow: !isStaff(memberVisit) };
}
