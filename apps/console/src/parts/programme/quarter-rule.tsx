import { useVisit } from '../../visit';

/** Tells the agency up to which day its figures go, and what they leave out. Others have no such day. */
export function QuarterRule({ until }: { readonly until: string | null | undefined }) {
  const { t, format } = useVisit();
  return until ? <small>{t('quarters.agencyRule', { day: format.lastDay(until) })}</small> : null;
}
