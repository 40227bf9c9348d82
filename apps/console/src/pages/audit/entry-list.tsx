import { useMemberVisit } from '../../visit';
import { joinWithDots } from '../../texts/join';
import { describeDecisions, describeWithLink, formatMoment, Papers, type Entry } from './entry-parts';

/** Lists events of the log with their amounts, people and papers. It belongs in a `Card` with `isFlush`. */
export function EntryList({ of: entries }: { readonly of: readonly Entry[] }) {
  const visit = useMemberVisit();
  return (
    <ol class="trace">
      {entries.map((entry) => (
        <li>
          {describeWithLink(visit, entry)}
          <b class="num">{entry.amount && visit.format.exact(entry.amount)}</b>
          <small>
            {joinWithDots(entry.within?.name, formatMoment(visit, entry.recordedAt), describeDecisions(visit, entry))}
          </small>
          <Papers of={entry} />
        </li>
      ))}
    </ol>
  );
}
