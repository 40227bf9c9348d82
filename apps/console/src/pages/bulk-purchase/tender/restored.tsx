import type { Key } from '@jointly/languages';
import { Notice } from '../../../components';
import { useVisit } from '../../../visit';

interface RestoredProps {
  readonly at: string;
  readonly says: Key;
  /** What to do now, if anything. */
  readonly then: Key | false;
}

/** Says that sealed bids may be lost or outdated after a restore from a backup. */
export function Restored({ at, says, then }: RestoredProps) {
  const { t, format } = useVisit();
  return (
    <Notice tone="bad" role="status">
      {t(says, { time: format.dayAndTime(at) })} {then && t(then)}
    </Notice>
  );
}
