import { joinWithDots } from '../../texts/join';
import type { Visit } from '../../visit';

/** Marks a recorded action, and names its day, since many have the same title. Other joint actions get no note. */
export const noteRecorded = (
  { t, format }: Visit,
  action: { readonly id: string; readonly happenedAt?: string } | null,
) => action?.happenedAt && joinWithDots(format.dayAndYear(action.happenedAt), t('recorded.badge'));
