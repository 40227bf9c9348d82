import type { PageContent } from '../../frame';
import { firmShown, isStaff, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { assetDocument } from './asset.query';
import { bookingsTab } from './bookings-tab';
import { financesTab } from './finances';
import { Header, isBeingSetUp, isCalledOff } from './header';
import { runsTab } from './runs';
import { fundingTab } from './ownership';
import { settingsTab, setUpTab } from './set-up';
import { usesTab } from './uses';
import { upkeepTab } from './upkeep';
import { AssetContext } from './asset-visit';

const tabs = {
  uses: usesTab,
  finances: financesTab,
  upkeep: upkeepTab,
  runs: runsTab,
  funding: fundingTab,
  settings: settingsTab,
};

/** `/equipment/<id>/…`: an asset's free times and bookings, or the steps before it is in use, or one of its other tabs. */
export async function asset(member: MemberVisit, id: string, tab?: string): Promise<PageContent | undefined> {
  if (tab !== undefined && !Object.hasOwn(tabs, tab)) return undefined;
  const firm = firmShown(member);
  // How many weeks later than now the shown week begins.
  const later = Math.min(12, Math.max(0, Number(member.address.searchParams.get('later')) || 0));
  const inWeeks = (count: number): string => member.format.daysAfter(member.format.now, 7 * count);
  const from = inWeeks(later);
  const data = await member.query(assetDocument, {
    id,
    day: member.format.field(from),
    dayAfterWeek: member.format.field(inWeeks(later + 1)),
    weekAgo: inWeeks(-1),
    // `firm` and `actor` are both the member's enterprise. Without one, `firm` is not used, but the query requires it.
    firm: firm?.id ?? '-',
    actor: firm?.id ?? null,
    isMember: firm !== undefined,
  });
  const found = data.sharedAsset;
  if (!found) return undefined;
  // From here on, all times are in the time zone of the asset.
  const format = member.format.inZone(found.timeZone);
  const visit = { ...member, format, firm };
  const show = tab
    ? tabs[tab as keyof typeof tabs]
    : isBeingSetUp(found) || isCalledOff(found)
      ? setUpTab
      : bookingsTab;
  const body = (
    <AssetContext.Provider value={{ format, firm }}>
      <Header asset={found} />
      <ProposalsToDecide all={proposalsAbout(id, data.proposals)} />
      {await show(visit, found, { data, from, later })}
    </AssetContext.Provider>
  );
  return { title: found.title, body, isNarrow: !isStaff(member) };
}
