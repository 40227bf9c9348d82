// Chooses the quarter of a report. Its first and last day go into the address, like those of any period.
import { range } from 'es-toolkit';
import { Menu, nameQuarter } from '../../../components';
import { readPeriod } from '../../../parts/pickers/period';
import { findQuarter, linkToQuarter } from '../../../parts/programme/report-links';
import { lastMomentBefore } from '../../../texts/moments';
import { useMemberVisit, type MemberVisit, type Visit } from '../../../visit';
import type { ChosenCluster } from '../header';
import type { Period } from '../progress/query';

const mostQuarters = 40;
const fewestQuarters = 5;

/** The quarters of the last ten years, the running one first. */
export const listQuarters = (visit: Visit) =>
  range(mostQuarters).map((back) => findQuarter(visit, visit.format.now, back));

export const isSamePeriod = (left: Period, right: Period): boolean =>
  left.start === right.start && left.end === right.end;

/** The agency always gets one finished quarter: that of the last day in the address, or else the latest. */
export function readReportPeriod(visit: MemberVisit, { visibleUntil }: ChosenCluster): Period {
  const { start, end } = readPeriod(visit);
  if (visibleUntil) return findQuarter(visit, lastMomentBefore(end && end < visibleUntil ? end : visibleUntil));
  // Moments are compared as texts, so they need the API's form.
  return { start: start && new Date(start).toISOString(), end: end && new Date(end).toISOString() };
}

/** Names a period by its days so far, and by its quarter if it is one. */
export function describePeriod(visit: Visit, { start, end }: Period) {
  const { format } = visit;
  const lastDay = format.dayAndYear(end && end <= format.now ? lastMomentBefore(end) : format.now);
  const isQuarter = start && isSamePeriod(findQuarter(visit, start), { start, end });
  return {
    quarter: isQuarter ? nameQuarter(visit, start) : undefined,
    days: start ? `${format.dayAndYear(start)} – ${lastDay}` : visit.t('programme.report.until', { day: lastDay }),
  };
}

interface QuarterMenuProps {
  readonly cluster: ChosenCluster;
  /** The menu reaches back to the earliest of these moments, and at least a year. */
  readonly covers: readonly string[];
}

export function QuarterMenu({ cluster: { id, visibleUntil }, covers }: QuarterMenuProps) {
  const visit = useMemberVisit();
  const quarters = listQuarters(visit)
    .filter(({ end }, index) => index < fewestQuarters || covers.some((at) => at < end))
    .filter(({ end }) => !visibleUntil || end <= visibleUntil);
  return (
    <Menu label={visit.t('programme.report.chooseQuarter')}>
      {quarters.map((quarter) => (
        <a href={linkToQuarter(visit, id, quarter)}>{nameQuarter(visit, quarter.start)}</a>
      ))}
    </Menu>
  );
}
