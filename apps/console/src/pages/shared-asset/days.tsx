import { Card, Facts, Form, LinkButton, SignedPaperInput, Stack } from '../../components';
import { withParameter, useVisit, type Firm, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { isOverdue } from './downtime';
import { buildChoice, joined, type Choice, type Slot } from './hours';
import { Times } from './times';
import { useAssetVisit } from './asset-visit';

type Day = Asset['week']['days'][number];

const daysShown = 7;

interface ShownDay {
  readonly day: Day;
  readonly choices: readonly Choice[];
  /** Set if nothing is free. The choices are then for the waiting list. */
  readonly whyFull?: 'outOfOrder' | 'notReturned' | 'taken';
}

/** The days from `from` on that have free times, or whose times are taken. The notices above say why others are missing. */
function listDays({ format }: MemberVisit, asset: Asset, from: string): ShownDay[] {
  const ahead = [...asset.week.days, ...asset.weekAfter.days].filter(({ span }) => span.end > from);
  // A booking can go on into the next day, so free times of several days are joined.
  const freeTimes = joined(ahead.flatMap((day) => day.free));
  // Nobody can book later than this.
  const horizon = format.daysAfter(format.now, asset.rules.horizonDays);
  return ahead.slice(0, daysShown).flatMap((day): ShownDay | [] => {
    const choices = listChoices(day.free, freeTimes, asset);
    if (choices.length > 0) return { day, choices };
    const openChoices = listChoices(openAfter(format.now, day), day.open, asset);
    const taken = day.entries.filter(({ end }) => end > format.now).map(({ of }) => of);
    // A downtime that lasts longer than expected has no end in the calendar.
    const isOutOfOrder =
      taken.includes('DOWNTIME') ||
      taken.includes('MAINTENANCE') ||
      (asset.downtime !== null && asset.downtime.expectedEndAt <= format.now);
    const canWait = (isOutOfOrder || taken.length > 0) && openChoices.length > 0 && day.span.start < horizon;
    const whyTaken = isOverdue(asset, format.now) && day.span.start <= format.now ? 'notReturned' : 'taken';
    return canWait ? { day, choices: openChoices, whyFull: isOutOfOrder ? 'outOfOrder' : whyTaken } : [];
  });
}

interface DaysProps extends AssetProps {
  /** The time from which days are shown. */
  readonly from: string;
  /** How many weeks after now that is. */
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
  const shown = listDays(visit, asset, from);
  const refusedStart = visit.refused?.form.get('start');
  return (
    <Card
      title={t(shown.some(({ whyFull }) => !whyFull) ? 'equipment.booking.freeTimes' : 'equipment.booking.noFreeTimes')}
      action={
        <LinkButton href={withParameter(visit, 'later', `${later + 1}`)} look="quiet">
          {t('equipment.booking.laterDays')}
        </LinkButton>
      }
    >
      {!firm && (
        <Facts
          of={shown.map((one) => [
            format.weekday(one.day.span.start),
            one.choices.map((choice) => describeTime(visit, one, choice)).join(', '),
          ])}
        />
      )}
      {firm && (
        <Stack isTight>
          {shown.flatMap((one) =>
            one.choices.map((choice) => (
              <details name="free" open={choice.starts.some((start) => start === refusedStart)}>
                <summary>
                  <span>
                    {format.weekday(one.day.span.start)} <small>{describeTime(visit, one, choice)}</small>
                  </span>
                </summary>
                <Request
                  asset={asset}
                  choice={choice}
                  firm={firm}
                  isOnPaper={isOnPaper}
                  isFull={Boolean(one.whyFull)}
                />
              </details>
            )),
          )}
        </Stack>
      )}
    </Card>
  );
}

function describeTime({ t, format }: MemberVisit, { day, whyFull }: ShownDay, choice: Slot): string {
  const time = isAllDay(choice, day)
    ? t('equipment.booking.allDay')
    : `${format.time(choice.start)} – ${format.time(choice.end)}`;
  return whyFull ? t(`equipment.full.${whyFull}`, { time }) : time;
}

const isAllDay = ({ start, end }: Slot, { span }: Day): boolean => start === span.start && end === span.end;

/** The times to choose from for bookings that begin in one of the `parts`. Each may end later in the same whole. */
const listChoices = (parts: readonly Slot[], wholes: readonly Slot[], { rules, timeZone }: Asset): Choice[] =>
  parts.flatMap((part) => {
    const whole = wholes.find(({ start, end }) => start <= part.start && part.end <= end);
    return (whole && buildChoice(part, whole, rules, timeZone)) ?? [];
  });

const quarterHour = 900_000;

/** When the asset is still open on a day, from the next quarter of an hour. */
function openAfter(now: string, { open }: Day): Slot[] {
  const next = new Date(Math.ceil(Date.parse(now) / quarterHour) * quarterHour).toISOString();
  return open.filter(({ end }) => end > next).map(({ start, end }) => ({ start: start < next ? next : start, end }));
}

interface RequestProps extends AssetProps, Pick<DaysProps, 'isOnPaper'> {
  readonly choice: Choice;
  readonly isFull: boolean;
  readonly firm: Firm;
}

/** Books a free time, or joins the waiting list for one that is taken. */
function Request({ asset, choice, isFull, firm, isOnPaper }: RequestProps) {
  const { t } = useVisit();
  const values = { assetId: asset.id, enterpriseId: firm.id, ...(isFull && { orWait: 'true' }) };
  return (
    <Form
      mutation="requestBooking"
      values={values}
      submit={isFull ? t('equipment.booking.joinWaitingList') : t('equipment.booking.submit', { firm: firm.name })}
      done={t(
        isFull || isOnPaper || asset.rules.approval === 'REQUIRED'
          ? 'equipment.booking.requested'
          : 'equipment.booking.booked',
      )}
    >
      <Times of={choice} />
      {isOnPaper && <SignedPaperInput />}
    </Form>
  );
}
