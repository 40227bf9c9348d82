import { useVisit } from '../../visit';
import type { Phase } from './stage';

interface EndedProps {
  readonly purchase: { readonly phase: Phase; readonly endReason: string | null };
}

/** Says that a purchase was called off and why, or that it does not go ahead. */
export function Ended({ purchase: { phase, endReason } }: EndedProps) {
  const { t } = useVisit();
  if (phase !== 'CANCELLED' && phase !== 'FAILED') return null;
  return (
    <section>
      <h2>{t(`message.outcomes.${phase}`)}</h2>
      {/* The reason of a failure is a code. */}
      {phase === 'CANCELLED' && endReason && <p>{endReason}</p>}
    </section>
  );
}
