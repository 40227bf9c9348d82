// Shows a week of a shared asset's calendar, with a link to book each free time. A `Slot` is a period with a start
// and an end. A `Choice` is a slot in which a booking can begin, with the starts and ends that its form offers.
import {
  addressWithForm,
  Card,
  Checkbox,
  Facts,
  isOpened,
  LinkButton,
  MenuForm,
  SignedPaperInput,
  Task,
  Tasks,
} from '../../components';
import { joinWithDots } from '../../texts/join';
import { withParameter, type Firm, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { listCalendarDays, listFreeEndSlots, listOpenEndSlots } from './calendar';
import { isOverdue } from './downtime';
import { buildChoice, type Choice, type Slot } from './hours';
import { describePriceAt } from './booking-price';
import { hasPieces, PiecesInput } from './pieces';
import { Times } from './times';
import { useAssetVisit } from './asset-visit';

type Day = Asset['week']['days'][number];

const shownDayCount = 7;

interface ShownDay {
  readonly day: Day;
  readonly choices: readonly Choice[];
  /** Set if nothing is free. The choices are then for the waiting list. */
  readonly whyFull?: 'outOfOrder' | 'notReturned' | 'taken';
}

/**
 * Lists the days from `from` on that have free times or a waiting list. Notices at the top of the page say why other
 * days are missing.
 */
function listDays(visit: MemberVisit, asset: Asset, from: string): ShownDay[] {
  const daysAhead = listCalendarDays(asset).filter(({ span }) => span.end > from);
  // Nobody can book later than this.
  const horizon = visit.format.daysAfter(visit.format.now, asset.rules.horizonDays);
  const listedDays: ShownDay[] = [];
  for (const day of daysAhead.slice(0, shownDayCount)) {
    const freeChoices = listChoices(hasPieces(asset) ? day.freePieces : day.free, listFreeEndSlots, asset);
    if (freeChoices.length > 0) {
      listedDays.push({ day, choices: freeChoices });
      continue;
    }
    const waitingChoices = listChoices(listOpenTimesAfter(visit.format.now, day), listOpenEndSlots, asset);
    const whyFull = findWhyFull(asset, day, visit.format.now);
    const hasWaitingList = whyFull && waitingChoices.length > 0 && day.span.start < horizon;
    if (hasWaitingList) listedDays.push({ day, choices: waitingChoices, whyFull });
  }
  return listedDays;
}

/** Says why a day has no free times. It returns undefined if nothing occupies the asset for the rest of that day. */
function findWhyFull(asset: Asset, day: Day, now: string): ShownDay['whyFull'] {
  const entries = day.entries.filter(({ end }) => end > now);
  const hasOutage = entries.some((entry) => entry.of === 'DOWNTIME' || entry.of === 'MAINTENANCE');
  // A downtime that lasts longer than expected has no end in the calendar.
  const isDowntimeOverdue = asset.downtime !== null && asset.downtime.expectedEndAt <= now;
  if (hasOutage || isDowntimeOverdue) return 'outOfOrder';
  if (entries.length === 0) return undefined;
  const isToday = day.span.start <= now;
  return isOverdue(asset, now) && isToday ? 'notReturned' : 'taken';
}

interface DaysProps extends AssetProps {
  /** The time from which days are shown. */
  readonly from: string;
  /** The number of weeks from now to `from`. */
  readonly later: number;
  /** The member to book for. Absent if the viewer can't book here. */
  readonly firm: Firm | undefined;
  /** Whether a coordinator books for the member, from a signed paper. */
  readonly isOnPaper: boolean;
}

/** The free times of each day, to book any part of them. For a full day, a member can join the waiting list. */
export function Days({ asset, from, later, firm, isOnPaper }: DaysProps) {
  const visit = useAssetVisit();
  const { t, format } = visit;
  const shownDays = listDays(visit, asset, from);
  const hasFreeTimes = shownDays.some(({ whyFull }) => whyFull === undefined);
  return (
    <Card
      title={t(hasFreeTimes ? 'equipment.booking.freeTimes' : 'equipment.booking.noFreeTimes')}
      note={firm && hasFreeTimes && t('equipment.booking.chooseTime')}
      isFlush={firm !== undefined}
      action={
        <LinkButton href={withParameter(visit, 'later', `${later + 1}`)} look="quiet">
          {t('equipment.booking.laterDays')}
        </LinkButton>
      }
    >
      {!firm && (
        <Facts
          of={shownDays.map((shownDay) => [
            format.weekday(shownDay.day.span.start),
            shownDay.choices.map((choice) => describeTime(visit, shownDay, choice)).join(', '),
          ])}
        />
      )}
      {firm && <TimesToBook {...{ asset, shownDays, firm, isOnPaper }} />}
    </Card>
  );
}

interface BookingProps extends AssetProps, Pick<DaysProps, 'isOnPaper'> {
  readonly shownDays: readonly ShownDay[];
  readonly firm: Firm;
}

function TimesToBook(props: BookingProps) {
  const visit = useAssetVisit();
  return (
    <Tasks>
      {props.shownDays.map((shownDay) => (
        <DayToBook shownDay={shownDay} />
      ))}
      {isOpened(visit, 'requestBooking') && <BookingForm {...props} />}
    </Tasks>
  );
}

/** A day with one time is a link to the booking form as a whole. Otherwise each of its times is a link. */
function DayToBook({ shownDay }: { readonly shownDay: ShownDay }) {
  const visit = useAssetVisit();
  const day = visit.format.weekday(shownDay.day.span.start);
  const links = shownDay.choices.map((choice) => ({
    time: describeTime(visit, shownDay, choice),
    href: addressWithForm(visit, { form: 'requestBooking', row: choice.start }),
  }));
  const [first, second] = links;
  if (first && !second) return <Task title={[day, ' ', <small>{first.time}</small>]} href={first.href} />;
  return (
    <Task title={day}>
      <div class="as" role="group" aria-label={day}>
        {links.map(({ time, href }) => (
          <a href={href}>{time}</a>
        ))}
      </div>
    </Task>
  );
}

function describeTime({ t, format }: MemberVisit, { day, whyFull }: ShownDay, choice: Choice): string {
  const time = isAllDay(choice, day)
    ? t('equipment.booking.allDay')
    : `${format.time(choice.start)} – ${format.time(choice.end)}`;
  if (choice.pieces) return t('equipment.pieces.free', { time, pieces: choice.pieces });
  return whyFull ? t(`equipment.full.${whyFull}`, { time }) : time;
}

const isAllDay = ({ start, end }: Slot, { span }: Day): boolean => start === span.start && end === span.end;

/** Lists a choice for each of the `startSlots`. `listEnds` finds the times in which its bookings can end. */
const listChoices = (startSlots: readonly Slot[], listEnds: typeof listFreeEndSlots, asset: Asset): Choice[] =>
  startSlots.flatMap((slot) => buildChoice(slot, listEnds(asset, slot.start), asset.rules, asset.timeZone) ?? []);

const quarterHour = 15 * 60_000;

/** Lists the times of a day at which the asset is still open, from the next quarter of an hour on. */
function listOpenTimesAfter(now: string, { open }: Day): Slot[] {
  const nextQuarterHour = new Date(Math.ceil(Date.parse(now) / quarterHour) * quarterHour).toISOString();
  return open
    .filter(({ end }) => end > nextQuarterHour)
    .map(({ start, end }) => ({ start: start < nextQuarterHour ? nextQuarterHour : start, end }));
}

/**
 * Finds the choice that begins at `start`, or else the first of all. Time passes and others book, so the choice may have
 * changed since its link was shown. The nearest one of the same day is taken then.
 */
function findChoice(shownDays: readonly ShownDay[], start = shownDays[0]?.choices[0]?.start ?? '') {
  const shownDay = shownDays.find(({ day: { span } }) => span.start <= start && start < span.end);
  const choice = shownDay?.choices.find(({ end }) => end > start) ?? shownDay?.choices.at(-1);
  return shownDay && choice && { shownDay, choice };
}

/** Books the free time that the address names, or joins the waiting list for one that is taken. */
function BookingForm({ asset, shownDays, firm, isOnPaper }: BookingProps) {
  const visit = useAssetVisit();
  const { t, format, address } = visit;
  const row = address.searchParams.get('row') ?? undefined;
  const found = findChoice(shownDays, row);
  if (!found) return null;
  const { shownDay, choice } = found;
  const isFull = shownDay.whyFull !== undefined;
  const values = { assetId: asset.id, enterpriseId: firm.id, ...(isFull && { orWait: 'true' }) };
  const isConfirmedAtOnce = !isFull && !isOnPaper && asset.rules.approval !== 'REQUIRED';
  // Too few pieces may be left in a time that is not full.
  const offersWaiting = visit.refused?.form.has('orWait')
    ? !isFull
    : visit.refused?.reasons.some(({ code }) => code === 'TOO_FEW_PIECES');
  const done = isConfirmedAtOnce ? 'equipment.booking.booked' : 'equipment.booking.requested';
  return (
    <MenuForm
      title={format.weekday(choice.start)}
      note={joinWithDots(describeTime(visit, shownDay, choice), describePriceAt(visit, asset, choice.start))}
      row={row}
      mutation="requestBooking"
      values={values}
      submit={isFull ? t('equipment.booking.joinWaitingList') : t('equipment.booking.submit', { firm: firm.name })}
      done={t(offersWaiting ? 'equipment.pieces.saved' : done)}
    >
      <PiecesInput asset={asset} />
      <Times of={choice} />
      {offersWaiting && <Checkbox name="orWait">{t('equipment.pieces.orWait')}</Checkbox>}
      {isOnPaper && <SignedPaperInput />}
    </MenuForm>
  );
}
