import { Notice } from '../../components';
import { useVisit } from '../../visit';
import type { Phase } from './stage';

interface EndedProps {
  readonly purchase: { readonly phase: Phase; readonly endReason: string | null };
}

/** Says that a purchase was cancelled and why, or that it does not go ahead. */
export function Ended({ purchase: { phase, endReason } }: EndedProps) {
  const { t } = useVisit();
  if (phase !== 'CANCELLED' && phase !== 'FAILED') return null;
  // The reason of a failure is a code and no text for people, so only the reason of a cancellation is shown.
  return <Notice title={t(`purchase.outcomes.${phase}`)}>{phase === 'CANCELLED' && endReason}</Notice>;
}
