// The card on a member's home page with its recent uses of shared equipment that somebody else entered from a logbook.
// A member may get no messages, and would otherwise not learn of these uses.
import { days } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { Card } from '../../components';
import { ToDos } from '../../parts/tasks/rows';
import type { ToDo } from '../../parts/tasks/to-do';
import { joinWithCommas } from '../../texts/join';
import { useMemberVisit, type Firm, type MemberVisit } from '../../visit';

const document = graphql(`
  query EnteredUses {
    myBookings(last: 50, statuses: [BILLED]) {
      nodes {
        id
        start
        end
        enteredAt
        dispute {
          reason
        }
        enterprise {
          id
        }
        asset {
          id
          title
          timeZone
        }
      }
    }
  }
`);

/** A use is shown for this long after it was entered. */
const shownForMs = days(14);

/** Loads the firm's uses that were entered lately and are not disputed. The latest use comes first. */
export async function loadEnteredUses(visit: MemberVisit, firm: Firm): Promise<ToDo[]> {
  const { t, format, linkAs } = visit;
  const { myBookings } = await visit.query(document, {});
  const latestFirst = (myBookings?.nodes ?? []).toReversed();
  const uses: ToDo[] = [];
  for (const { asset, enterprise, enteredAt, dispute, start, end } of latestFirst) {
    const isRecent = enteredAt && Date.parse(format.now) - Date.parse(enteredAt) < shownForMs;
    if (!isRecent || dispute || !asset || enterprise?.id !== firm.id) continue;
    const localFormat = format.inZone(asset.timeZone);
    uses.push({
      title: joinWithCommas(asset.title, localFormat.day(start), localFormat.span({ start, end })),
      about: t('home.enteredUses.help'),
      href: linkAs(firm.id, 'equipment', asset.id, 'uses'),
      icon: 'equipment',
    });
  }
  return uses;
}

export function EnteredUses({ uses }: { readonly uses: readonly ToDo[] }) {
  const { t } = useMemberVisit();
  if (uses.length === 0) return null;
  return (
    <Card title={t('home.enteredUses.title')} isFlush>
      <ToDos all={uses} />
    </Card>
  );
}
