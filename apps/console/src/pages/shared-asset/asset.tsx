import { PageHeader, type PageContent } from '../../frame';
import { Formatter } from '../../texts/formatter';
import { firmShown, type MemberVisit } from '../../visit';
import { Gain, provenSaving } from '../gain';
import { assetDocument } from './asset.query';
import { Contribution } from '../campaign/give';
import { ProposalsToDecide, proposalsAbout } from '../decisions';
import { RejectedPapers } from '../rejected-papers';
import { Booked, bookingsTable, Displaced } from './booked';
import { Days } from './days';
import { Downtime, OutOfService } from './downtime';
import { HandOversAndReturns } from './exchanges';
import { Missed } from './missed';
import { ChooseMember, isCoordinator, memberIn, membersToBookFor, WaitingOnPaper } from './on-behalf';
import { Steps } from './steps';

const week = 7 * 86_400_000;

/** The days of a week with the free times of an asset, the member's own bookings, and what they saved. */
export async function asset(member: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo, address } = member;
  const firm = firmShown(member);
  // How many weeks later than now the shown week begins.
  const later = Math.min(12, Math.max(0, Number(address.searchParams.get('later')) || 0));
  const inWeeks = (count: number): string => new Date(Date.parse(member.format.now) + count * week).toISOString();
  const from = inWeeks(later);
  const days = { from, day: member.format.field(from), dayAfterWeek: member.format.field(inWeeks(later + 1)) };
  const data = await member.query(assetDocument, {
    id,
    ...days,
    weekAgo: inWeeks(-1),
    // `firm` and `actor` are both the member's enterprise. Without one, `firm` is not used, but the query requires it.
    firm: firm?.id ?? '-',
    actor: firm?.id ?? null,
    isMember: firm !== undefined,
  });
  const found = data.sharedAsset;
  if (!found) return undefined;
  // From here on, all times are in the time zone of the asset.
  const format = new Formatter(member.format.language, found.timeZone, member.format.now);
  const visit = { ...member, format, firm };
  const currentTariff = found.tariffs.findLast(({ startsAt }) => startsAt <= format.now);
  const members = await membersToBookFor(visit);
  const chosenMember = memberIn({ visit, members });
  const isCommissioned = found.phase === 'AVAILABLE' || found.phase === 'OUT_OF_SERVICE';
  return {
    title: found.title,
    body: (
      <>
        <PageHeader back={[linkTo('equipment'), t('frame.tabs.equipment')]} title={found.title}>
          {currentTariff && (
            <p class="small">
              {format.price(currentTariff.member)}{' '}
              {t(`equipment.tariffs.${currentTariff.basis}`, { currency: found.currency })}
            </p>
          )}
          <OutOfService visit={visit} asset={found} />
        </PageHeader>
        <HandOversAndReturns visit={visit} asset={found} toDo={data.me?.toDo ?? []} />
        <Missed visit={visit} asset={found} />
        <ProposalsToDecide visit={visit} all={proposalsAbout(id, data.proposals)} />
        <RejectedPapers visit={visit} of={found} />
        <div class="two">
          {isCommissioned && (
            <div>
              {isCoordinator(visit) && <ChooseMember visit={visit} members={members} />}
              <Days
                {...{ visit, asset: found, from, later }}
                firm={chosenMember ?? firm}
                isOnPaper={chosenMember !== undefined && chosenMember.id !== firm?.id}
              />
            </div>
          )}
          <div>
            {firm ? (
              <Contribution firm={firm} action={found} funding={found.fundings.at(-1)} />
            ) : (
              <Steps visit={visit} asset={found} />
            )}
            <Downtime visit={visit} asset={found} />
            {isCoordinator(visit) && <WaitingOnPaper visit={visit} asset={found} toDecide={data.proposals ?? []} />}
            <Booked visit={visit} asset={found} />
            <Displaced visit={visit} asset={found} />
            {firm && (
              <Gain
                of={provenSaving(data.savings)?.realised}
                title={t('saving.title', { firm: firm.name })}
                comparison="equipment.comparison"
              />
            )}
          </div>
        </div>
      </>
    ),
    table: await bookingsTable({ visit, asset: found }, from),
  };
}
